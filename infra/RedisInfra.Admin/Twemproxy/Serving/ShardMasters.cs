using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>
/// Connects to the present master of a shard with several servers; a shard that isn't listed is a single server.
/// </summary>
/// <param name="reach">Opens streams to servers.</param>
/// <param name="access">Credentials for asking servers for their roles.</param>
/// <param name="shards">Each shard's servers, by its name.</param>
public sealed class ShardMasters(
    IMemberConnector reach, ClusterAccess access, IReadOnlyDictionary<string, ImmutableArray<Member>> shards)
    : IMemberConnector, IAsyncDisposable
{
    private readonly ClusterConnections _asking = new(reach, access);
    private readonly ConcurrentDictionary<string, Member> _found = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public bool CanReachAnnounced => reach.CanReachAnnounced;

    /// <inheritdoc/>
    // Determined for each connection, because the last one may have been lost in a failover.
    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken) =>
        await reach.ConnectAsync(await FindAsync(member, cancellationToken), cancellationToken);

    /// <inheritdoc/>
    public async ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        await reach.GossipIpAsync(
            _found.GetValueOrDefault(member.Name) ?? await FindAsync(member, cancellationToken), cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _asking.DisposeAsync();

    private async Task<Member> FindAsync(Member shard, CancellationToken cancellationToken)
    {
        if (!shards.TryGetValue(shard.Name, out var servers))
            return shard;
        var output = await Task.WhenAll(servers.Select(async server =>
            (Server: server, Role: await RoleAsync(server, cancellationToken))));
        var masters = output.Where(one => one.Role == "master").Select(one => one.Server).ToList();
        if (masters.Count == 1)
            return _found[shard.Name] = masters[0];
        throw new IOException($"shard {shard.Name} has {(masters.Count == 0 ? "no master" : "several masters")}: "
            + string.Join(", ", output.Select(one => $"{one.Server.Name}: {one.Role}")));
    }

    private async Task<string> RoleAsync(Member server, CancellationToken cancellationToken)
    {
        try
        {
            var replies = await _asking.ExecuteAsync(server, [RespCommand.Create("ROLE")], cancellationToken);
            return replies[0].Items[0].Text;
        }
        catch (Exception exception) when (exception.IsUnreachable())
        {
            return exception.Message;
        }
    }
}
