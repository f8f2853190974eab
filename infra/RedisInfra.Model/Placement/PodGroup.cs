using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Placement;

/// <summary>
/// Pods that stand in for each other, with their places and roles. A group predicts what the failure of one node or
/// zone does to its clients, provided that all pods work until then and all replicas are current. Pure.
/// </summary>
public abstract record PodGroup
{
    private const int MaxNamed = 3;

    private PodGroup()
    {
    }

    /// <summary>Whether the data of a pod is lost with the pod.</summary>
    public bool IsEphemeral { get; init; }

    /// <summary>The number of replicas without which a master refuses writes.</summary>
    public int MinReplicasToWrite { get; init; }

    public abstract IEnumerable<PlacedPod> Pods { get; }

    /// <summary>The nodes or zones of the pods, ordered by their names.</summary>
    public IEnumerable<FailureDomain> Domains(FailureDomainKind kind) => Pods
        .Select(pod => pod.Place.DomainOf(kind)).Distinct().OrderBy(domain => domain.Name, StringComparer.Ordinal);

    /// <summary>The outage that the failure of a node or zone causes; null if the group goes on.</summary>
    public abstract Outage? WhatIfFails(FailureDomain domain);

    private static ImmutableArray<PlacedPod> PodsIn(FailureDomain domain, IEnumerable<PlacedPod> pods) =>
        [.. pods.Where(pod => domain.Contains(pod.Place))];

    private static IEnumerable<PlacedPod> MembersOf(PlacedShard shard) => shard.Replicas.Prepend(shard.Master);

    private static bool IsMajority(int part, int all) => part * 2 > all;

    /// <summary>The outage if the domain has all members of a shard; otherwise null.</summary>
    private Outage? LastCopies(FailureDomain domain, IEnumerable<PlacedShard> shards)
    {
        var lost = shards.Where(shard => MembersOf(shard).All(member => domain.Contains(member.Place))).ToList();
        if (lost.Count == 0)
            return null;

        var masters = Amounts.List(lost.Select(shard => shard.Master.Name), MaxNamed);
        ImmutableArray<PlacedPod> pods = [.. lost.SelectMany(MembersOf)];
        var copies = $"it has all copies of the data of {masters}";
        return IsEphemeral
            ? new Outage(domain, FailureOutcome.LosesData, $"{copies}, and none is on a volume", pods)
            : new Outage(domain, FailureOutcome.DataUnavailable, $"{copies}, on volumes that keep the data", pods);
    }

    /// <summary>The outage if the master, or its successor, is left with too few replicas; otherwise null.</summary>
    private Outage? TooFewReplicas(FailureDomain domain, PlacedShard shard, string setting)
    {
        var failed = PodsIn(domain, MembersOf(shard));
        if (failed.IsEmpty || shard.Replicas.Length - failed.Length >= MinReplicasToWrite)
            return null;
        var reason = $"it has {Amounts.List(failed.Select(member => member.Name), MaxNamed)}, and too few "
            + $"replicas are left for {setting}: {MinReplicasToWrite}";
        return new Outage(domain, FailureOutcome.Stops, reason, failed);
    }

    /// <summary>A Redis Cluster. By default, all shards stop while any slot has no master.</summary>
    /// <param name="Shards">The shards that have slots.</param>
    public sealed record RedisCluster(ImmutableArray<PlacedShard> Shards) : PodGroup
    {
        /// <summary>The names of the replicas that have cluster-replica-no-failover.</summary>
        public ImmutableHashSet<string> NeverPromoted { get; init; } = [];

        public override IEnumerable<PlacedPod> Pods => Shards.SelectMany(MembersOf);

        public override Outage? WhatIfFails(FailureDomain domain)
        {
            var failed = Shards.Where(shard => domain.Contains(shard.Master.Place)).ToList();
            if (LastCopies(domain, failed) is { } loss)
                return loss;

            if (!IsMajority(Shards.Length - failed.Count, Shards.Length))
            {
                var reason = $"it has {failed.Count} of {Shards.Length} masters, and an election needs a majority";
                return new Outage(domain, FailureOutcome.Stops, reason, PodsIn(domain, Pods));
            }

            if (failed.Find(shard => !shard.Replicas.Any(CanBePromoted)) is { } stuck)
            {
                var text = $"it has the master {stuck.Master.Name}, whose replicas may not be promoted";
                return new Outage(domain, FailureOutcome.Stops, text, [stuck.Master]);
            }

            var starved = Shards.Select(shard => TooFewReplicas(domain, shard, "min-replicas-to-write"));
            return MinReplicasToWrite == 0 ? null : starved.FirstOrDefault(outage => outage is not null);

            bool CanBePromoted(PlacedPod replica) =>
                !domain.Contains(replica.Place) && !NeverPromoted.Contains(replica.Name);
        }
    }

    /// <summary>A Sentinel set without its proxies.</summary>
    /// <param name="Quorum">The number of Sentinels that must agree that the master is down.</param>
    public sealed record SentinelSet(PlacedShard Members, ImmutableArray<PlacedPod> Sentinels, int Quorum) : PodGroup
    {
        public override IEnumerable<PlacedPod> Pods => MembersOf(Members).Concat(Sentinels);

        public override Outage? WhatIfFails(FailureDomain domain) =>
            LastCopies(domain, [Members]) ?? TooFewSentinels(domain)
            ?? TooFewReplicas(domain, Members, "minReplicasToWrite");

        private Outage? TooFewSentinels(FailureDomain domain)
        {
            var failed = PodsIn(domain, Sentinels);
            if (ConsequenceOfLosing(failed.Length, domain) is not { } consequence)
                return null;
            var share = $"it has {failed.Length} of {Sentinels.Length} Sentinels of {Members.Master.Name}";
            return new Outage(domain, FailureOutcome.Stops, share + consequence, failed);
        }

        private string? ConsequenceOfLosing(int sentinels, FailureDomain domain)
        {
            var left = Sentinels.Length - sentinels;
            var hasMajority = IsMajority(left, Sentinels.Length);
            if (domain.Contains(Members.Master.Place))
                return hasMajority && left >= Quorum ? null : " and that master, so too few are left for a failover";

            // A master that still reaches all members knows that none of them was promoted, and isn't fenced.
            if (!hasMajority && !PodsIn(domain, Members.Replicas).IsEmpty)
                return " and a replica, so that master is fenced";
            return left == 0 ? ", so clients can't ask for the master" : null;
        }
    }

    /// <summary>A ZooKeeper ensemble.</summary>
    public sealed record Ensemble(ImmutableArray<PlacedPod> Voters) : PodGroup
    {
        public override IEnumerable<PlacedPod> Pods => Voters;

        public override Outage? WhatIfFails(FailureDomain domain)
        {
            var failed = PodsIn(domain, Voters);
            if (IsMajority(Voters.Length - failed.Length, Voters.Length))
                return null;
            var reason = $"it has {failed.Length} of {Voters.Length} servers, and the ensemble needs a majority";
            return LastCopies(domain, [new PlacedShard(Voters[0], Voters.RemoveAt(0))])
                ?? new Outage(domain, FailureOutcome.Stops, reason, failed);
        }
    }

    /// <summary>Servers without replicas: a standalone server, or the shards of a twemproxy pool.</summary>
    public sealed record SingleServers(ImmutableArray<PlacedPod> Servers) : PodGroup
    {
        public override IEnumerable<PlacedPod> Pods => Servers;

        public override Outage? WhatIfFails(FailureDomain domain) =>
            LastCopies(domain, Servers.Select(server => new PlacedShard(server, [])));
    }

    /// <summary>The proxies of a Sentinel set or of twemproxy. One proxy is enough for all clients.</summary>
    public sealed record Proxies(ImmutableArray<PlacedPod> All) : PodGroup
    {
        public override IEnumerable<PlacedPod> Pods => All;

        public override Outage? WhatIfFails(FailureDomain domain) => All.All(proxy => domain.Contains(proxy.Place))
            ? new Outage(domain, FailureOutcome.Stops, "it has all proxies", All)
            : null;
    }
}
