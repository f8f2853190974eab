using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>
/// Connects to the present master of a shard with several servers; a shard that isn't listed is a single server.
/// </summary>
/// <param name="connector">Opens streams to servers.</param>
/// <param name="access">Credentials for asking servers for their roles.</param>
/// <param name="shards">Each shard's servers, by its name.</param>
public sealed class ShardMasters(
    IMemberConnector connector, ClusterAccess access, IReadOnlyDictionary<string, ImmutableArray<Member>> shards)
    : IMemberConnector, IAsyncDisposable
{
    private readonly ClusterConnections _connections = new(connector, access);
    private readonly ConcurrentDictionary<string, Member> _lastMasters = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public bool CanReachAnnounced => connector.CanReachAnnounced;

    /// <inheritdoc/>
    // The master is looked up for each connection, because the previous connection may have been lost in a failover.
    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken) =>
        await connector.ConnectAsync(await FindMasterAsync(member, cancellationToken), cancellationToken);

    /// <inheritdoc/>
    public async ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        await connector.GossipIpAsync(
            _lastMasters.GetValueOrDefault(member.Name) ?? await FindMasterAsync(member, cancellationToken),
            cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _connections.DisposeAsync();

    private async Task<Member> FindMasterAsync(Member shard, CancellationToken cancellationToken)
    {
        if (!shards.TryGetValue(shard.Name, out var servers))
            return shard;
        var roles = await Task.WhenAll(servers.Select(server => ReadRoleAsync(server, cancellationToken)));
        var masters = servers.Where((_, i) => roles[i] == "master").ToList();
        if (masters.Count != 1)
        {
            var problem = masters.Count == 0 ? "no master" : "several masters";
            var details = servers.Zip(roles, (server, role) => $"{server.Name}: {role}");
            throw new IOException($"shard {shard.Name} has {problem}: {string.Join(", ", details)}");
        }

        _lastMasters[shard.Name] = masters[0];
        return masters[0];
    }

    /// <returns>The role of the server, or the reason why it is unreachable.</returns>
    private async Task<string> ReadRoleAsync(Member server, CancellationToken cancellationToken)
    {
        try
        {
            var replies = await _connections.ExecuteAsync(server, [RespCommand.Create("ROLE")], cancellationToken);
            return replies[0].Items[0].Text;
        }
        catch (Exception exception) when (exception.IsUnreachable())
        {
            return exception.Message;
        }
    }
}
