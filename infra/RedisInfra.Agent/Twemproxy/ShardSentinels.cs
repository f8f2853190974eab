using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>A proxy's connections to the Sentinels of its shards. They also work while DNS is down.</summary>
internal sealed class ShardSentinels(Pod pod)
{
    private static readonly TimeSpan s_lookupTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<DnsEndPoint, IRedisConnection> _connections = [];

    /// <summary>The last known addresses. No two Sentinels have the same, so no answer is counted twice.</summary>
    private readonly ConcurrentDictionary<DnsEndPoint, IPEndPoint> _addresses = [];

    /// <summary>The host of the shard's master. The connection is kept open if the Sentinel names one.</summary>
    public async Task<string?> QueryMasterAsync(string shard, DnsEndPoint sentinel, CancellationToken cancellationToken)
    {
        if (!_connections.TryRemove(sentinel, out var connection) || !connection.IsOpen)
            connection = await ConnectAsync(sentinel, cancellationToken);
        string? master = null;
        try
        {
            var command = RespCommand.Create("SENTINEL", "GET-MASTER-ADDR-BY-NAME", shard);
            var reply = await connection.ExecuteAsync(command, cancellationToken);
            master = reply.Items is [var host, _] ? host.Text : null;
            return master;
        }
        finally
        {
            // An old address may lead to a Sentinel of another shard by now, which names no master.
            if (master is not null && _addresses.ContainsKey(sentinel))
                _connections[sentinel] = connection;
            else
                await connection.DisposeAsync();
        }
    }

    /// <summary>
    /// Asks a Sentinel's agent at which address a member answers. Null if the agent doesn't know, or if the Sentinel
    /// hasn't answered its last query.
    /// </summary>
    public async Task<IPAddress?> QueryAddressAsync(
        string member, DnsEndPoint sentinel, CancellationToken cancellationToken)
    {
        if (!_connections.ContainsKey(sentinel) || !_addresses.TryGetValue(sentinel, out var address))
            return null;
        var reply = await pod.Network.ExchangeAsync(
            new IPEndPoint(address.Address, PodLayout.ProbePort),
            $"GET {PodLayout.AddressPath}{member} HTTP/1.1\r\n\r\n", cancellationToken);
        return IPAddress.TryParse(reply.Split("\r\n\r\n")[^1], out var found) ? found : null;
    }

    private async Task<IRedisConnection> ConnectAsync(DnsEndPoint sentinel, CancellationToken cancellationToken)
    {
        var resolved = _addresses.ContainsKey(sentinel)
            ? await Requests.TryAsync(pod.Time, s_lookupTimeout, LookUpAsync)
            : await LookUpAsync(cancellationToken);
        if (resolved is not null)
            await RememberAsync(sentinel, resolved);
        var address = _addresses.GetValueOrDefault(sentinel) ?? throw new IOException($"{sentinel} has no address");
        return await pod.Network.ConnectToRedisAsync(
            address, sentinel.Host, ProxyShards.LoginOf(pod), tls: null, cancellationToken);

        async Task<IPEndPoint?> LookUpAsync(CancellationToken deadline) =>
            new(await pod.Network.ResolveAsync(sentinel.Host, deadline), sentinel.Port);
    }

    private async Task RememberAsync(DnsEndPoint sentinel, IPEndPoint address)
    {
        if (address.Equals(_addresses.GetValueOrDefault(sentinel)))
            return;
        foreach (var formerOwner in _addresses.Where(entry => entry.Value.Equals(address)))
        {
            _addresses.TryRemove(formerOwner);
            if (_connections.TryRemove(formerOwner.Key, out var connection))
                await connection.DisposeAsync();
        }

        _addresses[sentinel] = address;
    }
}
