using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Twemproxy;

/// <summary>A key at a server where the ring doesn't place it.</summary>
/// <param name="Key">The key as readable text.</param>
/// <param name="Owner">The server where the ring places it.</param>
/// <param name="IsTwice">Whether that server has it, too.</param>
public sealed record RingWrongKey(string Key, Member Owner, bool IsTwice);
