using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Waiting;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>
/// Lets a cluster client work where the announced addresses can't be reached. For each address, the client gets a
/// stream to the member that announces it, with TLS if that is used. The client signs in itself.
/// </summary>
/// <param name="connections">How members are reached.</param>
/// <param name="observed">The members, with what they announced when they were last asked.</param>
internal sealed class MemberTunnel(ClusterConnections connections, ObservedCluster observed) : Tunnel, IAsyncDisposable
{
    private readonly IReadOnlyDictionary<ServerAddress, Member> _announced = AddressMap.Create(observed);
    private readonly ConcurrentBag<Task<Stream>> _streams = [];
    private readonly CancellationTokenSource _closing = new();

    /// <summary>Returns no endpoint, so that the client opens no socket.</summary>
    public override ValueTask<EndPoint?> GetSocketConnectEndpointAsync(
        EndPoint endpoint, CancellationToken cancellationToken) => new((EndPoint?)null);

    /// <summary>The stream that the client uses in place of a socket.</summary>
    public override async ValueTask<Stream?> BeforeAuthenticateAsync(
        EndPoint endpoint, ConnectionType connectionType, Socket? socket, CancellationToken cancellationToken)
    {
        var opening = OpenAsync(endpoint);
        _streams.Add(opening);
        return await opening;
    }

    /// <summary>Closes all streams; the client leaves them open.</summary>
    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        foreach (var opening in _streams)
        {
            await ((Task)opening).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (opening.IsCompletedSuccessfully)
                await (await opening).DisposeAsync();
        }
    }

    /// <summary>
    /// Opens a stream. The client sets no timeout for opening it, so this method applies its own timeout.
    /// </summary>
    private async Task<Stream> OpenAsync(EndPoint endpoint)
    {
        var access = connections.Access;
        using var limit = new AnswerLimit(access.ConnectTimeout, connections.Time, _closing.Token);
        limit.Token.ThrowIfCancellationRequested();
        var address = endpoint switch
        {
            IPEndPoint ip => new ServerAddress($"{ip.Address}", ip.Port),
            DnsEndPoint dns => new ServerAddress(dns.Host, dns.Port),
            _ => throw new ArgumentException($"{endpoint} has no host and port", nameof(endpoint)),
        };
        var member = await FindAsync(address, limit.Token);
        var stream = await connections.Connector.ConnectAsync(member, limit.Token);
        return access.Tls is null ? stream : await access.Tls.WrapAsync(stream, member.Host, limit.Token);
    }

    /// <summary>
    /// Finds the member that announces the address now: its pod may have moved, and another pod may have got its IP.
    /// </summary>
    private async Task<Member> FindAsync(ServerAddress address, CancellationToken cancellationToken)
    {
        var known = _announced.GetValueOrDefault(address);
        if (known is not null && await AnnouncesAsync(known).WaitAsync(cancellationToken))
            return known;
        var queries = observed.Views.ToDictionary(view => AnnouncesAsync(view.Member), view => view.Member);
        await foreach (var answer in Task.WhenEach(queries.Keys).WithCancellation(cancellationToken))
        {
            if (await answer)
                return queries[answer];
        }
        return known ?? throw new IOException($"no member announces {address}");

        async Task<bool> AnnouncesAsync(Member member) =>
            await connections.ObserveAsync(member, _closing.Token) is NodeView.Live view
            && AddressMap.AnnouncedBy(view.Self).Contains(address);
    }
}
