using System.Collections.Concurrent;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Agent;

/// <summary>Asks the other pods of the set for their reports, and answers them.</summary>
/// <param name="pod">The own pod.</param>
/// <param name="report">Adds the own report to a message.</param>
/// <param name="wake">Called when another pod has news.</param>
internal sealed class Peers(Pod pod, Func<PeerMessage, Task<PeerMessage>> report, Action wake)
{
    /// <summary>While all is well, they are only asked in case that news was lost.</summary>
    public static readonly TimeSpan WhileSettled = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, Peer> _peers = [];

    /// <summary>Hosts with news. The mounted list may not have a new member yet.</summary>
    private readonly ConcurrentDictionary<string, bool> _callers = [];
    private long _asked;
    private string _named = "";

    public static string[] Members => File.ReadAllLines(Pod.PathOf($"{PodLayout.SetFolder}/{PodLayout.Members}"));

    private static string[] Sentinels => File.ReadAllLines(Pod.PathOf($"{PodLayout.SetFolder}/{PodLayout.Sentinels}"));

    /// <summary>Whether somebody has news, or they weren't asked for this time.</summary>
    public bool AreDue(TimeSpan every) => !_callers.IsEmpty || TimeProvider.System.GetElapsedTime(_asked) >= every;

    public Task ListenAsync() => new LineServer(PeerMessage.MaxBytes, "\n"u8.ToArray(), AnswerAsync)
        .ListenAsync(Pod.Address, PodLayout.PeerPort);

    /// <summary>Asks all at the same time.</summary>
    /// <param name="own">The own report, and whether it is news for the others.</param>
    public async Task<SentinelObservation> AskAsync(PeerMessage own)
    {
        var (members, sentinels, callers) = (Members, Sentinels, _callers.Keys.ToList());
        callers.ForEach(host => _callers.TryRemove(host, out _));
        var hosts = members.Concat(sentinels).Concat(callers).Append(_named).Except([pod.Host, ""]).ToList();
        foreach (var gone in _peers.Keys.Except(hosts).ToList())
            _peers.Remove(gone);
        hosts.ForEach(host => _peers.TryAdd(host, new Peer(pod, host)));

        var answers = await Task.WhenAll(
            hosts.Select(host => _peers[host].AskAsync(sentinels.Contains(host), own.HasNews)));
        var all = answers.Append(own).ToList();
        var set = new SentinelObservation(
            members, sentinels, [.. all.Select(one => one?.Member).OfType<MemberReport>()],
            [.. all.Select(one => one?.Sentinel).OfType<SentinelReport>()]);
        (_asked, _named) = (TimeProvider.System.GetTimestamp(), set.Latest.Master);
        return set;
    }

    private async Task<byte[]> AnswerAsync(ReadOnlyMemory<byte> line, CancellationToken token)
    {
        try
        {
            var password = pod.Access.AdminPassword;
            if (PeerMessage.Read(line.Span, password) is not { } question)
                return [];
            if (question.HasNews && _callers.TryAdd(question.Host, true))
                wake();
            return (await report(new PeerMessage(pod.Host, question.Nonce))).Write(password);
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return [];
        }
    }
}
