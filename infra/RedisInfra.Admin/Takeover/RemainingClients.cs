using RedisInfra.Model.Takeover;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Follows up on the clients of fenced servers after they were disconnected, until the servers refuse no commands.
/// StackExchange.Redis may return to an old slot map, and a late kube-proxy may lead a client to an old server again.
/// </summary>
internal sealed class RemainingClients(OldServers oldServers, TimeProvider time)
{
    private const int MaxRounds = 10;

    /// <summary>A client ignores a request while it refreshes its topology, and misses it while it connects.</summary>
    private const int RefreshRequests = 2;

    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromMilliseconds(500);

    /// <param name="servers">The servers to observe.</param>
    /// <returns>The members that still get commands from clients after the last round.</returns>
    public async Task<List<OldServer>> MoveAsync(IEnumerable<OldServer> servers, CancellationToken cancellationToken)
    {
        var members = servers.ToList();
        if (members.Count == 0)
            return [];

        var inUse = await FindInUseAsync(members, cancellationToken);
        for (var round = 1; round < MaxRounds && inUse.Count > 0; round++)
        {
            // A refresh doesn't help a client whose connection to the Service still ends at an old member.
            var unreachable = await oldServers.CloseAsync(members, cancellationToken);
            members = [.. members.Except(unreachable)];
            inUse = await FindInUseAsync(members, cancellationToken);
        }

        return inUse;
    }

    /// <summary>Gives clients time to refresh their topology, and then watches which members get commands.</summary>
    private async Task<List<OldServer>> FindInUseAsync(List<OldServer> members, CancellationToken cancellationToken)
    {
        await RequestRefreshesAsync(members, cancellationToken);
        var before = await oldServers.CountRefusalsAsync(members, cancellationToken);
        await RequestRefreshesAsync(members, cancellationToken);
        var after = await oldServers.CountRefusalsAsync(members, cancellationToken);
        return [.. members.Where(member => after.GetValueOrDefault(member) > before.GetValueOrDefault(member))];
    }

    private async Task RequestRefreshesAsync(List<OldServer> members, CancellationToken cancellationToken)
    {
        for (var request = 0; request < RefreshRequests; request++)
        {
            await Task.Delay(s_refreshInterval, time, cancellationToken);
            await oldServers.RequestRefreshAsync(members, cancellationToken);
        }
    }
}
