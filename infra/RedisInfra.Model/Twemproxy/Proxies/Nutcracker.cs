namespace RedisInfra.Model.Twemproxy.Proxies;

/// <summary>A process of nutcracker. It has one password for its clients and its shards.</summary>
/// <param name="Number">Distinguishes the processes of one pod.</param>
/// <param name="Password">The process's password; "" for none.</param>
public sealed record Nutcracker(int Number, string Password)
{
    /// <summary>Since when its password isn't accepted any more; null while it is.</summary>
    public DateTimeOffset? RetiredAt { get; init; }

    /// <summary>The process's number, never the password.</summary>
    public override string ToString() => $"nutcracker {Number}";
}
