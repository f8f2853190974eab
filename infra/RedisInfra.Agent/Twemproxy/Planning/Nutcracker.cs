namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>A process of nutcracker. It has one password for its clients and its shards.</summary>
/// <param name="Number">Distinguishes the processes of one pod.</param>
/// <param name="Password">The process's password; "" for none.</param>
public sealed record Nutcracker(int Number, string Password)
{
    /// <summary>The time since which the process's password is no longer accepted; null while it is accepted.</summary>
    public DateTimeOffset? RetiredAt { get; init; }

    /// <summary>The process's number, never the password.</summary>
    public override string ToString() => $"nutcracker {Number}";
}
