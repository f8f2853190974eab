using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Queries the other pods of a Sentinel set for their reports, and answers their questions.</summary>
internal sealed class SetPeers
{
    /// <summary>
    /// While all is well, the peers are only queried at this interval, in case a notification from them was lost.
    /// </summary>
    public static readonly TimeSpan SettledInterval = TimeSpan.FromSeconds(10);

    private readonly ServerFiles _files;
    private readonly Pod _pod;
    private readonly Func<Task<PeerMessage>> _report;
    private readonly Action _wake;
    private readonly PeerDirectory _directory;
    private readonly Dictionary<string, SetPeer> _peers = [];

    /// <summary>
    /// The hosts that have announced a change. They are queried even if the mounted list doesn't have a new member yet.
    /// </summary>
    private readonly ConcurrentDictionary<string, bool> _hostsWithNews = [];

    private long? _queriedAt;
    private string _latestMaster = "";

    /// <summary>It isn't saved, because a replica may return and join while this agent is down.</summary>
    private IReadOnlyList<string> _departed = [];

    /// <param name="files">The files of this pod's server.</param>
    /// <param name="report">Creates this pod's answer.</param>
    /// <param name="wake">Called when another pod has news.</param>
    public SetPeers(ServerFiles files, Func<Task<PeerMessage>> report, Action wake)
    {
        _files = files;
        _pod = files.Pod;
        _report = report;
        _wake = wake;
        // A member only gets the address of a peer that answers, because a replica would copy any server that has got
        // the address since. A Sentinel keeps the address. Otherwise, after one lost answer, it would think that the
        // replicas follow another master, and disconnect their clients.
        _directory = new PeerDirectory(_pod, listsUnconfirmed: files.Kind == ServerKind.Sentinel, NoteNews);
    }

    public string[] DeclaredMembers => _pod.ReadMountedList(PodLayout.Members);

    /// <summary>Whether a peer has news, or the last query is older than the interval.</summary>
    public bool IsQueryDue(TimeSpan interval) =>
        !_hostsWithNews.IsEmpty || _queriedAt is null || _pod.Time.GetElapsedTime(_queriedAt.Value) >= interval;

    /// <inheritdoc cref="PeerDirectory.FindConfirmed"/>
    public IPAddress? FindAddress(string host) => _directory.FindConfirmed(host);

    /// <inheritdoc cref="PeerDirectory.FindLast"/>
    public IPAddress? FindLastAddress(string host) => _directory.FindLast(host);

    public Task<PeerMessage> AnswerAsync(PeerMessage question)
    {
        _directory.Learn(question);
        if (question.HasNews)
            NoteNews(question.Host);
        return _report();
    }

    /// <summary>Queries all peers at the same time.</summary>
    /// <param name="own">This pod's report, and whether it is news for the peers.</param>
    public async Task<SentinelObservation> QueryAsync(PeerMessage own)
    {
        var startedAt = _pod.Time.GetTimestamp();
        var members = DeclaredMembers;
        var sentinels = _pod.ReadMountedList(PodLayout.Sentinels);
        var hosts = UpdatePeers([.. members, .. sentinels, .. TakeHostsWithNews(), _latestMaster]);
        var answers = await Task.WhenAll(
            hosts.Select(host => _peers[host].QueryAsync(sentinels.Contains(host), own.HasNews)));

        var reports = answers.Where(answer => answer?.Member is not { IsGivenUp: true }).Append(own).ToList();
        var isMaster = own.Member is { Phase: MemberPhase.Running, IsMaster: true };
        var acknowledging = isMaster ? own.Member!.InSync! : [];
        var set = new SentinelObservation(
            members, sentinels, [.. reports.Select(message => message?.Member).OfType<MemberReport>()],
            [.. reports.Select(message => message?.Sentinel).OfType<SentinelReport>()])
        {
            Contacts = [.. reports.OfType<PeerMessage>().Select(message => message.Host), .. acknowledging],
            Witnesses = [.. hosts.Intersect(sentinels).Select(WitnessOf).OfType<Witness>()],
        };
        _queriedAt = _pod.Time.GetTimestamp();
        _latestMaster = set.LatestTerm.Master;
        _departed = isMaster ? set.FindDeparted(_departed) : [];
        return set with { Departed = _departed };

        Witness? WitnessOf(string host) => _peers[host].WitnessAt(startedAt);
    }

    /// <summary>Asks one member, also while <see cref="QueryAsync"/> runs; null without an answer.</summary>
    public async Task<MemberReport?> QueryMemberAsync(string host) =>
        (await new SetPeer(_files, _directory, host).QueryAsync(isSentinel: false, hasNews: false))?.Member;

    private List<string> TakeHostsWithNews()
    {
        var hosts = _hostsWithNews.Keys.ToList();
        foreach (var host in hosts)
            _hostsWithNews.TryRemove(host, out _);
        return hosts;
    }

    /// <returns>The hosts of the peers, each once.</returns>
    private List<string> UpdatePeers(IEnumerable<string> candidates)
    {
        var hosts = candidates.Except([_pod.Host, ""]).ToList();
        foreach (var gone in _peers.Keys.Except(hosts).ToList())
            _peers.Remove(gone);
        foreach (var host in hosts.Where(host => !_peers.ContainsKey(host)))
            _peers[host] = new SetPeer(_files, _directory, host);
        return hosts;
    }

    private void NoteNews(string host)
    {
        if (_hostsWithNews.TryAdd(host, true))
            _wake();
    }
}
