using System.Net;
using System.Net.Sockets;
using RedisInfra.Agent.Adapters;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>The network of one agent. Messages are delayed, held up by partitions, and sometimes lost.</summary>
internal sealed class SimulatedNetwork(World world, SimulatedPod pod, TimeProvider time) : INetwork
{
    private const int MaxLatencyMs = 25;
    private const int LookupTimeoutMs = 5_000;

    private Func<PeerMessage, Task<PeerMessage>>? _answer;

    public bool SupportsIPv6 => false;

    private static SocketException Refused => new((int)SocketError.ConnectionRefused);

    public async Task<IPAddress> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(host, out var address))
            return address;
        if (!world.Datacenter.Reaches(pod, Traffic.Dns))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(LookupTimeoutMs), time, cancellationToken);
            throw new SocketException((int)SocketError.TryAgain);
        }

        return world.FindPod(host)?.Address ?? throw new SocketException((int)SocketError.HostNotFound);
    }

    /// <summary>
    /// Used to reach ZooKeeper and nutcracker, to list clients, and to make a replica confirm its offset, which
    /// simulated masters always know.
    /// </summary>
    public Task<Stream> ConnectAsync(EndPoint endPoint, CancellationToken cancellationToken)
    {
        if (pod.IsFrozen && endPoint is UnixDomainSocketEndPoint)
            return Task.FromException<Stream>(new SocketException((int)SocketError.WouldBlock));
        if (pod.ClientList is { } clients)
            return Task.FromResult<Stream>(new CannedReplies($"+OK\r\n${clients.Length}\r\n{clients}\r\n+OK\r\n"));

        return PodAt(endPoint) is { } target && pod.Hears(target) && target.AcceptStream() is { } stream
            ? Task.FromResult(stream)
            : Task.FromException<Stream>(Refused);
    }

    public async Task<IRedisConnection> ConnectToRedisAsync(
        EndPoint endPoint, string name, Login login, TlsSettings? tls, CancellationToken cancellationToken)
    {
        var target = PodAt(endPoint);
        if (endPoint is not UnixDomainSocketEndPoint)
            await SendAsync(target, cancellationToken);
        if (!target.Listens)
            throw new RedisConnectionException(ConnectionFailure.Connect, $"no connection to {name}", Refused);
        return new SimulatedConnection(world, pod, target, time);
    }

    public async Task<PeerMessage?> QueryAgentAsync(
        EndPoint endPoint, PeerMessage question, string password, CancellationToken cancellationToken)
    {
        var target = PodAt(endPoint);
        if (world.Deception.UnreachableAgent is { } lie && (target.Agent is null || !pod.Hears(target)))
            return lie(target.Host);

        await SendAsync(target, cancellationToken);
        if (target.Agent?.Network._answer is not { } answer)
            return null;
        if (target.AgentDelay > 0)
            await Task.Delay(TimeSpan.FromMilliseconds(target.AgentDelay), time, cancellationToken);
        var reply = await answer(Transmit(question)).WaitAsync(cancellationToken);
        await TravelAsync(target, cancellationToken);
        return Transmit(reply);
    }

    public Task ServeAgentsAsync(Func<string> readPassword, Func<PeerMessage, Task<PeerMessage>> answer)
    {
        _answer = answer;
        return new TaskCompletionSource().Task;
    }

    private PeerMessage Transmit(PeerMessage message)
    {
        var line = Document.Write(new PeerProtocol.Envelope("", message));
        return Document.Read<PeerProtocol.Envelope>(line).Value?.Message ?? throw world.Fail($"unreadable: {line}");
    }

    private SimulatedPod PodAt(EndPoint endPoint) => endPoint switch
    {
        IPEndPoint ip when IPAddress.IsLoopback(ip.Address) => pod,
        DnsEndPoint { Host: "127.0.0.1" } => pod,
        IPEndPoint ip => world.FindPod(ip.Address),
        DnsEndPoint dns => world.FindPod(dns.Host)!,
        _ => pod,
    };

    /// <summary>The address of an absent pod either refuses a connection, or doesn't answer at all.</summary>
    private Task SendAsync(SimulatedPod target, CancellationToken cancellationToken)
    {
        var isLost = world.Between(0, 100) < world.LossPercent || (target.IsAbsent && world.OneIn(4));
        return isLost
            ? Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken)
            : TravelAsync(target, cancellationToken);
    }

    private async Task TravelAsync(SimulatedPod target, CancellationToken cancellationToken)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(world.Between(1, MaxLatencyMs)), time, cancellationToken);
        while (!pod.Hears(target))
            await Task.Delay(TimeSpan.FromMilliseconds(300), time, cancellationToken);
    }
}
