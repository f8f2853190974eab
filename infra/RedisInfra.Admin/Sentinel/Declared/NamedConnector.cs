using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>
/// Connects by name to members that are known by an address, because a tunnel leads to a pod, not to an address.
/// Sentinels report addresses.
/// </summary>
/// <param name="inner">Connects to members by name.</param>
/// <param name="names">The names for declared addresses.</param>
/// <param name="findName">Returns the name for another host; null if there is none.</param>
public sealed class NamedConnector(
    IMemberConnector inner, IReadOnlyDictionary<string, string> names,
    Func<string, CancellationToken, Task<string?>> findName) : IMemberConnector
{
    /// <inheritdoc/>
    public bool CanReachAnnounced => false;

    /// <inheritdoc/>
    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        var name = names.GetValueOrDefault(member.Address.ToString())
            ?? await findName(member.Host, cancellationToken);
        if (name is null)
            throw new IOException($"no member is known at {member.Host}");
        return await inner.ConnectAsync(member with { Name = name }, cancellationToken);
    }

    /// <inheritdoc/>
    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        ValueTask.FromResult<string?>(null);
}
