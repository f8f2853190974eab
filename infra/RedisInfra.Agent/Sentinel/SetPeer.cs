using System.Net;
using RedisInfra.Model.Pods;

namespace RedisInfra.Agent;

/// <summary>Another pod of the Sentinel set.</summary>
internal sealed class SetPeer(ServerFiles files, string host)
{
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    /// <summary>A peer that timed out the last time must not slow a switchover down.</summary>
    private static readonly TimeSpan s_timeoutWhileUnreachable = TimeSpan.FromMilliseconds(100);

    private readonly Pod _pod = files.Pod;
    private Task<IPAddress>? _lookup;
    private bool _hasAgentAnswered;
    private bool _hasTimedOut;

    /// <summary>The peer's report; null if the peer doesn't answer in time.</summary>
    public async Task<PeerMessage?> QueryAsync(bool isSentinel, bool hasNews)
    {
        var wasUnreachable = _hasTimedOut;
        var query = QueryAgentOrServerAsync(isSentinel, hasNews);
        if (!wasUnreachable)
            return await query;
        var first = await Task.WhenAny(query, Task.Delay(s_timeoutWhileUnreachable, _pod.Time));
        return first == query ? await query : null;
    }

    private async Task<PeerMessage?> QueryAgentOrServerAsync(bool isSentinel, bool hasNews)
    {
        using var deadline = new CancellationTokenSource(s_answerTimeout, _pod.Time);
        // The name is only resolved again after a failure, so the set keeps working while DNS is down.
        var reusesAddress = _hasAgentAnswered;
        if (!reusesAddress && _lookup is not { IsCompleted: false })
            _lookup = _pod.Network.ResolveAsync(host, CancellationToken.None);

        var answer = await Requests.TryAsync(() => QueryAgentAsync(hasNews, deadline.Token));
        _hasAgentAnswered = answer is not null;
        // An old address may belong to another pod by now, and a server doesn't say which pod it runs in.
        if (answer is null && !reusesAddress)
            answer = await Requests.TryAsync(() => QueryServerAsync(isSentinel, deadline.Token));
        _hasTimedOut = answer is null && deadline.IsCancellationRequested;
        return answer;
    }

    private async Task<PeerMessage?> QueryAgentAsync(bool hasNews, CancellationToken cancellationToken)
    {
        var endPoint = await EndPointAsync(PodLayout.PeerPort, cancellationToken);
        var answer = await _pod.QueryPeerAsync(endPoint, new(_pod.Host) { HasNews = hasNews }, cancellationToken);
        return answer?.Host == host ? answer : null;
    }

    /// <summary>
    /// Queries the peer's server directly, while its agent is restarting or has another password. A server doesn't know
    /// the term of its data, and without the term the data can't be compared. So a member only counts if it is a
    /// master.
    /// </summary>
    private async Task<PeerMessage?> QueryServerAsync(bool isSentinel, CancellationToken cancellationToken)
    {
        var port = files.Access.InternalPort(isSentinel ? PodLayout.SentinelPort : PodLayout.ServerPort);
        var endPoint = await EndPointAsync(port, cancellationToken);
        await using var server = await _pod.Network.ConnectToRedisAsync(
            endPoint, host, files.AdminLogin, files.InternalTls, cancellationToken);
        var reader = new ReportReader(host, commands => server.ExecuteManyAsync(commands, cancellationToken));
        if (isSentinel)
            return new(host) { Sentinel = await reader.ReadSentinelAsync(_pod.Variable(PodLayout.MasterName), port) };

        var member = await reader.ReadMemberAsync(files.Access.PingSeconds);
        return new(host) { Member = member.IsMaster ? member : null };
    }

    private async Task<IPEndPoint> EndPointAsync(int port, CancellationToken cancellationToken) =>
        new(await _lookup!.WaitAsync(cancellationToken), port);
}
