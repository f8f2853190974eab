using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Another pod of the Sentinel set.</summary>
internal sealed class SetPeer(ServerFiles files, PeerDirectory directory, string host)
{
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    /// <summary>A peer that timed out the last time must not slow a switchover down.</summary>
    private static readonly TimeSpan s_timeoutWhileUnreachable = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan s_lateAnswerTimeout = TimeSpan.FromSeconds(3);

    private readonly Pod _pod = files.Pod;
    private bool _hasTimedOut;
    private Task _lateQuery = Task.CompletedTask;
    private Answer? _latest;

    /// <summary>The peer's latest answer, as seen from a query that began then; null without one.</summary>
    public Witness? WitnessAt(long timestamp) => _latest is var (message, askedAt)
        ? new(host, message.Sentinel, _pod.Time.GetElapsedTime(askedAt, Math.Max(askedAt, timestamp)))
        : null;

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
        var answer = await AskAsync(QueryAddressAsync, deadline.Token);
        _hasTimedOut = answer is null && deadline.IsCancellationRequested;
        if (_hasTimedOut && isSentinel && _lateQuery.IsCompleted)
            _lateQuery = QuerySentinelPatientlyAsync();
        return answer;

        async Task<PeerMessage?> QueryAddressAsync(IPAddress address) =>
            await Requests.TryAsync(() => QueryAgentAsync(address, hasNews, deadline.Token))
            ?? await Requests.TryAsync(() => QueryServerAsync(address, isSentinel, deadline.Token));
    }

    /// <summary>Either agent may only be starved of CPU, which is no reason to fence a master.</summary>
    private Task<PeerMessage?> QuerySentinelPatientlyAsync() => Requests.TryAsync(
        _pod.Time, s_lateAnswerTimeout,
        deadline => AskAsync(address => QueryServerAsync(address, isSentinel: true, deadline), deadline));

    private async Task<PeerMessage?> AskAsync(
        Func<IPAddress, Task<PeerMessage?>> query, CancellationToken cancellationToken)
    {
        var askedAt = _pod.Time.GetTimestamp();
        var answer = await directory.QueryAsync(host, query, cancellationToken);
        if (answer is not null && !(_latest?.AskedAt > askedAt))
            _latest = new(answer, askedAt);
        return answer;
    }

    private Task<PeerMessage?> QueryAgentAsync(IPAddress address, bool hasNews, CancellationToken cancellationToken)
    {
        var question = directory.Question with { HasNews = hasNews };
        return _pod.QueryPeerAsync(new IPEndPoint(address, PodLayout.PeerPort), question, cancellationToken);
    }

    /// <summary>
    /// Queries the peer's server directly, while its agent is restarting or has another password. A server doesn't know
    /// the term of its data, and without the term the data can't be compared. So a member only counts if it is a
    /// master.
    /// </summary>
    private async Task<PeerMessage?> QueryServerAsync(
        IPAddress address, bool isSentinel, CancellationToken cancellationToken)
    {
        var port = files.Access.InternalPort(isSentinel ? PodLayout.SentinelPort : PodLayout.ServerPort);
        await using var server = await _pod.Network.ConnectToRedisAsync(
            new IPEndPoint(address, port), host, files.PeerLoginAt(address), files.InternalTls, cancellationToken);
        var reader = new ReportReader(host, commands => server.ExecuteManyAsync(commands, cancellationToken));
        // An old address may belong to another pod by now.
        var announcedHost = await reader.ReadAnnouncedHostAsync(isSentinel);
        if (announcedHost != host)
            return new(announcedHost);
        if (isSentinel)
            return new(host) { Sentinel = await reader.ReadSentinelAsync(_pod.Variable(PodLayout.MasterName), port) };

        var member = await reader.ReadMemberAsync(files.Access.PingSeconds);
        return new(host) { Member = member.IsMaster ? member : null };
    }

    private sealed record Answer(PeerMessage Message, long AskedAt);
}
