using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Model.Tests.Sentinel.Failover;

/// <summary>
/// Members, Sentinels, their agents and clients. Each is a routine that yields the milliseconds until it goes on.
/// </summary>
internal sealed class SetWorld
{
    private readonly PriorityQueue<IEnumerator<int>, long> _routines = new();
    private readonly string[] _members, _sentinels = ["s0", "s1", "s2"];
    private readonly Random _random;
    private readonly int _seed;
    private int _acknowledged, _ids;

    public SetWorld(int seed, Func<MemberTurn, MemberDecision>? plan = null)
    {
        (_seed, _random) = (seed, new(seed));
        _members = [.. Enumerable.Range(0, Between(2, 6)).Select(number => $"m{number}")];
        Servers = [.. _members.Select(host => new SimulatedServer(this, host))];
        Agents = [.. Servers.Select(server => new SimulatedAgent(this, server, plan ?? MemberPlanner.Next))];
        Sentinels = [.. _sentinels.Select(host => new SimulatedSentinel(this, host))];
        Nodes = [.. Servers, .. Sentinels];
        (HasLog, HasSnapshots, NeedsReplica) = (seed % 3 == 0, seed % 3 == 1, OneIn(2));
        DownAfter = 1_000 * (OneIn(2) ? Between(1, 6) : Between(1, 61));
        foreach (var routine in Agents.Select(one => one.Run()).Concat(Sentinels.Select(one => one.Run())))
            Begin(routine);
        Begin(Serve());
    }

    public SimulatedServer[] Servers { get; }
    public SimulatedAgent[] Agents { get; }
    public SimulatedSentinel[] Sentinels { get; }
    public SimulatedNode[] Nodes { get; }
    public bool HasLog { get; }
    public bool HasSnapshots { get; }
    public bool NeedsReplica { get; }
    public int DownAfter { get; init; }
    public long Now { get; private set; }

    /// <summary>Whether crashes and partitions may cost acknowledged writes, as Redis replicates them later.</summary>
    public bool MayLoseWrites { get; set; }

    /// <summary>Whether a crash may have cost the writes before the next one.</summary>
    public bool HasJustCrashed { get; set; }

    /// <summary>Is told what happens, to understand a seed that fails.</summary>
    public Action<string>? Log { get; set; }

    public DateTimeOffset Time => DateTimeOffset.UnixEpoch.AddMilliseconds(1_000_000_000 + Now);

    /// <summary>The master that all Sentinels name; null without one.</summary>
    public SimulatedServer? Master => Server(Sentinels[0].Term.Master) is { IsMaster: true } master
        && Sentinels.All(one => one.Term.Master == master.Host) ? master : null;

    public bool IsWhole => Master is { } master && Servers.All(one =>
        (one == master || (one.IsLinkUp && one.Upstream == master.Host)) && one is { HasAgent: true, IsFrozen: false }
        && MemberPlanner.IsSettled(one.Report(), Servers.Length, SimulatedServer.Port));

    public int Between(int least, int limit) => _random.Next(least, limit);

    public bool OneIn(int count) => _random.Next(count) == 0;

    public int Duration() => Between(100, OneIn(4) ? 90_000 : 8_000);

    public int LoadingTime() => Between(0, OneIn(12) ? 90_000 : 1_500);

    public string NewId() => $"id{++_ids}";

    public SimulatedServer? Server(string? host) => host is ['m', var digit] ? Servers[digit - '0'] : null;

    public SentinelObservation Observation(List<MemberReport> members, List<SentinelReport> sentinels) =>
        new(_members, _sentinels, members, sentinels);

    public List<SentinelReport> SentinelReports(SimulatedNode asker) =>
        [.. Sentinels.Where(one => one.Term.Number >= 0 && asker.Hears(one)).Select(one => one.Report())];

    public InvalidOperationException Failure(string what) => new($"Seed {_seed}, after {Now} ms: {what}.");

    public void Begin(IEnumerable<int> routine) => _routines.Enqueue(routine.GetEnumerator(), Now);

    public void Pass(int milliseconds)
    {
        var end = Now + milliseconds;
        while (_routines.TryPeek(out var routine, out var due) && due <= end)
        {
            _routines.Dequeue();
            Now = due;
            if (routine.MoveNext())
                _routines.Enqueue(routine, Now + routine.Current);
        }

        Now = end;
    }

    /// <summary>Goes on until there is one master that all follow and name, and that takes a write.</summary>
    public void Recover()
    {
        for (var limit = Now + 600_000; !IsWhole || (_acknowledged == 0 && Master!.Data == 0); Pass(1_000))
        {
            if (Now > limit)
                throw Failure("the set doesn't recover");
        }

        Master!.Write();
    }

    /// <summary>The number of a new write. A set that has lost all keys gets none, as they would hide a loss.</summary>
    public int? Acknowledge(SimulatedServer master)
    {
        if (!MayLoseWrites && !HasJustCrashed && master.Data != _acknowledged)
            throw Failure($"acknowledged writes are lost: {master.Host} has {master.Data} of {_acknowledged}");
        if (master.Data == 0 && Servers.FirstOrDefault(one => one.HasKeysAnywhere) is { } other)
            throw Failure($"the keys of {other.Host} are lost: clients use {master.Host}, which has none");
        HasJustCrashed = false;
        return master.Data > 0 || _acknowledged == 0 ? ++_acknowledged : null;
    }

    private IEnumerable<int> Serve()
    {
        while (true)
        {
            foreach (var server in Servers)
                server.Tick();
            var sentinel = Sentinels[Between(0, Sentinels.Length)];
            // Some writes are replicated at once, and others only with the next tick.
            if (Server(sentinel.Term.Master) is { Phase: MemberPhase.Running } master && sentinel.Reaches(master))
            {
                master.Write();
                foreach (var server in Servers)
                {
                    if (OneIn(2))
                        server.Tick();
                }
            }

            yield return Between(50, 600);
        }
    }
}
