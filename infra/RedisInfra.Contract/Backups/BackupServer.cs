using RedisInfra.Redis.Addresses;

namespace RedisInfra.Contract.Backups;

/// <summary>A declared server of a deployment that is backed up.</summary>
/// <param name="Shard">The name of its shard; in a pool, its name in the ring.</param>
/// <param name="Host">Its host name.</param>
/// <param name="Port">Its port.</param>
public sealed record BackupServer(string Shard, string Host, int Port)
{
    /// <summary>"host:port".</summary>
    public override string ToString() => new ServerAddress(Host, Port).ToString();
}
