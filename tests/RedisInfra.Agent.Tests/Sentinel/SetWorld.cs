using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Sentinel;

/// <summary>The members and Sentinels of a set, their agents, and a client.</summary>
internal sealed class SetWorld : World
{
    private readonly Dictionary<SimulatedPod, long> _cutOffUntil = [];
    private readonly List<AcknowledgedWrite> _writes = [];
    private int _replicationIds;

    public SetWorld(int seed) : base(seed)
    {
        Persistence = (Persistence)(seed % 3);
        NeedsReplica = OneIn(2);
        DownAfter = 1_000 * (OneIn(2) ? Between(1, 6) : Between(1, 61));
        Members = [.. Enumerable.Range(0, Between(2, 6)).Select(ordinal => new SetMember(this, $"m-{ordinal}"))];
        Sentinels = [.. Enumerable.Range(0, 3).Select(ordinal => new SimulatedSentinel(this, $"s-{ordinal}"))];
        Pods = [.. Members, .. Sentinels];
        foreach (var pod in Pods)
        {
            pod.MountList(PodLayout.Members, Members.Select(member => member.Host));
            pod.MountList(PodLayout.Sentinels, Sentinels.Select(sentinel => sentinel.Host));
        }

        foreach (var sentinel in Sentinels)
            Begin(sentinel.Run());
        Begin(Serve());
    }

    public SetMember[] Members { get; }

    public SimulatedSentinel[] Sentinels { get; }

    public SimulatedPod[] Pods { get; }

    public Persistence Persistence { get; }

    /// <summary>Whether min-replicas-to-write is 1.</summary>
    public bool NeedsReplica { get; }

    public int DownAfter { get; set; }

    /// <summary>Whether crashes and partitions may cost acknowledged writes, as replication is asynchronous.</summary>
    public bool MayLoseWrites { get; set; }

    /// <summary>Whether the faults are a reason to fence a master.</summary>
    public bool MayFence { get; set; } = true;

    /// <summary>The member to which a second client keeps its connection, whatever the Sentinels say.</summary>
    public SetMember? ConnectedMember { get; set; }

    /// <summary>Whether a crash may have cost the writes before the next one.</summary>
    public bool HasJustCrashed { get; set; }

    /// <summary>The master that all Sentinels name; null without one.</summary>
    public SetMember? Master => FindMember(Sentinels[0].Term.Master) is { IsMaster: true } master
        && Sentinels.All(sentinel => sentinel.Term.Master == master.Host) ? master : null;

    private bool IsWhole => Master is { } master && master.InSyncReplicas.Count() == Members.Length - 1
        && Members.All(member => member.IsHealthy) && !master.HasDiskError && !master.IsFenced;

    /// <summary>Pods that are cut off hear each other, so a partition can have any two sides.</summary>
    public override bool Connects(SimulatedPod first, SimulatedPod second) =>
        IsCutOff(first) == IsCutOff(second) && base.Connects(first, second);

    public void CutOff(SimulatedPod pod, int duration) => _cutOffUntil[pod] = Now + duration;

    public int Duration() => Between(100, OneIn(4) ? 90_000 : 8_000);

    public int LoadingTime() => Between(0, OneIn(12) ? 90_000 : 1_500);

    public string NewReplicationId() => $"id{++_replicationIds}";

    public SetMember? FindMember(string? host) => FindPod(host) as SetMember;

    /// <summary>Goes on until there is one master that all follow and name, and that takes a write.</summary>
    public void Recover()
    {
        var deadline = Now + 600_000;
        while (!IsWhole || (_writes.Count == 0 && Master!.Data == 0))
        {
            if (Now > deadline)
                throw Fail("the set doesn't recover");
            Pass(1_000);
        }

        Master!.Write();
    }

    /// <summary>The number of a new write. A set that has lost all keys gets none, as they would hide a loss.</summary>
    public int? Acknowledge(SetMember master)
    {
        if (!MayLoseWrites && !HasJustCrashed && master.Data != _writes.Count)
            throw Fail($"acknowledged writes are lost: {master.Host} has {master.Data} of {_writes.Count}");
        if (master.Data == 0 && Members.FirstOrDefault(member => member.HasKeysAnywhere) is { } other)
            throw Fail($"the keys of {other.Host} are lost: clients use {master.Host}, which has none");
        HasJustCrashed = false;
        if (master.Data == 0 && _writes.Count > 0)
            return null;
        _writes.Add(new(master, Now, Previous: master.Data));
        return _writes.Count;
    }

    public void NoteFencedWrite(SetMember master)
    {
        if (!MayFence)
            throw Fail($"{master.Host} is fenced without need");
    }

    /// <summary>The acknowledged writes that the master doesn't have.</summary>
    public List<AcknowledgedWrite> FindLostWrites()
    {
        HashSet<int> kept = [];
        for (var number = Master!.Data; number > 0; number = _writes[number - 1].Previous)
            kept.Add(number);
        return [.. _writes.Where((_, index) => !kept.Contains(index + 1))];
    }

    private bool IsCutOff(SimulatedPod pod) => _cutOffUntil.Count > 0 && Now < _cutOffUntil.GetValueOrDefault(pod);

    private IEnumerable<int> Serve()
    {
        while (true)
        {
            foreach (var pod in Pods)
                pod.RunKubelet();
            foreach (var member in Members)
                member.Tick();
            var writes = Now >= QuietUntil;
            if (writes)
                ConnectedMember?.Write();
            var sentinel = Pick(Sentinels);
            if (writes && FindMember(sentinel.Term.Master) is { IsRunning: true } master && sentinel.Reaches(master))
            {
                master.Write();
                // Some writes are replicated at once, and others only with the next tick.
                foreach (var member in Members.Where(_ => OneIn(2)))
                    member.Tick();
            }

            yield return Between(50, 600);
        }
    }
}

/// <summary>A write that a client was told has succeeded. Its number is its place in the list of all writes.</summary>
/// <param name="Master">The member that took the write.</param>
/// <param name="At">The time of the write.</param>
/// <param name="Previous">The number of the last write that the member had before.</param>
internal sealed record AcknowledgedWrite(SetMember Master, long At, int Previous);
