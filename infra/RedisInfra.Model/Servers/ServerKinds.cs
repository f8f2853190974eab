using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Servers;

/// <summary>What follows from a <see cref="ServerKind"/>.</summary>
public static class ServerKinds
{
    /// <summary>The command of the agent in such a pod.</summary>
    public static string Command(this ServerKind kind) => $"{kind}".ToLowerInvariant();
}
