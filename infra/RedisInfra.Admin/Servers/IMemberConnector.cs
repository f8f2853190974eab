using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Servers;

/// <summary>Opens streams to members: directly or through tunnels.</summary>
public interface IMemberConnector
{
    /// <summary>Whether the addresses that members announce to clients can also be reached from here.</summary>
    bool CanReachAnnounced { get; }

    /// <summary>Opens a stream to the member's client port.</summary>
    /// <exception cref="IOException">The member can't be reached now.</exception>
    ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken);

    /// <summary>
    /// The IP at which other members reach this member; null if only the member itself knows that IP.
    /// </summary>
    ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken);
}
