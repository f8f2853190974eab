using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>A switchover that a person has asked for. Pure.</summary>
/// <param name="Topology">The Redis Cluster or the Sentinel set of the two pods.</param>
public sealed record ManualSwitchover(ObservedTopology Topology, string Master, string Replica)
{
    /// <summary>The call to the master's agent.</summary>
    public AgentCall.SwitchOver Request => new(Topology switch
    {
        ObservedTopology.RedisCluster cluster =>
            cluster.Views.Live.Single(view => view.Member.Name == Replica).Self.Id.Value,
        ObservedTopology.SentinelSet set =>
            SetRecovery.HostOf(set.Declared.Members.Single(member => member.Name == Replica)),
        _ => throw new InvalidOperationException("bug in RedisInfra: this topology has no switchover"),
    });

    /// <param name="name">The deployment in messages.</param>
    /// <param name="pod">The replica to promote, or the master to relieve; null for the master of a set.</param>
    /// <exception cref="DiagnosticException">The pod is unknown, or the switchover could lose data.</exception>
    public static ManualSwitchover Plan(string name, Observation observation, string? pod)
    {
        if (observation.Topologies.Any(topology => topology.IsMovingKeys))
            throw new DiagnosticException(PlacementErrors.KeysAreMoving.At(name));

        var shard = FindShard(name, observation, pod);
        var pods = observation.Pods.ToDictionary(found => found.Name);
        if (pods.GetValueOrDefault(shard.Master)?.ReadInfo() is not { } master)
            throw new DiagnosticException(PlacementErrors.SurvivorUnchecked.At(shard.Master));

        var isReplicaNamed = pod is not null && pod != shard.Master;
        var candidates = shard.Replicas.Where(replica => !isReplicaNamed || replica == pod)
            .Select(replica => pods.GetValueOrDefault(replica))
            .Where(replica => replica is { IsReady: true, IsTerminating: false })
            .ToList();
        var best = candidates.Where(replica => replica!.ReadInfo() is not null)
            .Select(replica => ReplicaFacts.From(replica!.Name, replica.Agent!.Health!))
            .Where(replica => replica.IsCurrentCopyOf(master) && replica.Info.Text("slave_priority") != "0")
            .OrderByDescending(replica => FindWrongClock(replica) is null)
            .ThenByDescending(replica => replica.Offset)
            .ThenBy(replica => replica.Pod, StringComparer.Ordinal)
            .FirstOrDefault();
        if (best is not null && FindWrongClock(best) is { } wrongClock)
            throw new DiagnosticException(wrongClock.ToDiagnostic());
        if (best is not null)
            return new(shard.Topology, shard.Master, best.Pod);
        if (candidates.Find(replica => replica!.ReadInfo() is null) is { } unanswered)
            throw new DiagnosticException(PlacementErrors.SurvivorUnchecked.At(unanswered.Name));

        var text = isReplicaNamed
            ? $"{pod} isn't a current copy of this master, or may not be promoted."
            : "This master has no replica that is up to date and may be promoted.";
        throw new DiagnosticException(ServerErrors.NoReplicaToPromote.At(
            shard.Master,
            text,
            cause: "A replica must be ready, hear its master, have its keys, and have a replica-priority above 0.",
            remedy: "Find the reason with `redisinfra status`, and run the command again when the replica has "
                + "caught up."));

        Finding? FindWrongClock(ReplicaFacts replica) => ClockRules.Compare(pods[shard.Master], pods[replica.Pod]);
    }

    /// <summary>The nodes and zones that only have half of a cluster's masters or more after the switchover.</summary>
    public IReadOnlyList<FailureDomain> CrowdedAfterwards(Observation observation) =>
        [.. CrowdedWith(Replica, observation).Except(CrowdedWith(Master, observation))];

    private IReadOnlyList<FailureDomain> CrowdedWith(string master, Observation observation)
    {
        if (Topology is not ObservedTopology.RedisCluster)
            return [];

        var masters = ShardsOf(Topology).Select(shard => shard.Master == Master ? master : shard.Master);
        var placed = observation.Pods.IntersectBy(masters, pod => pod.Name).Where(pod => pod.Node is not null)
            .Select(pod => new PlacedShard(new PlacedPod(pod.Name, PlaceOf(pod.Node!)), []));
        var spread = new MasterSpread([.. placed], []);
        return [.. spread.Crowded(FailureDomainKind.Node).Union(spread.Crowded(FailureDomainKind.Zone))];

        Place PlaceOf(string node) => new(node, observation.Nodes.FirstOrDefault(found => found.Name == node)?.Zone);
    }

    private static ServingShard FindShard(string name, Observation observation, string? pod)
    {
        var shards = observation.Topologies.SelectMany(ShardsOf).ToList();
        var matching = shards.Where(shard => pod is null || shard.Master == pod || shard.Replicas.Contains(pod));
        var isUnambiguous = pod is not null || observation.Topologies is [ObservedTopology.SentinelSet];
        if (isUnambiguous && matching.ToList() is [var only])
            return only;

        var masters = Amounts.List(shards.Select(shard => shard.Master).DefaultIfEmpty("none"));
        var problem = pod is null
            ? "No pod is named"
            : $"{pod} doesn't answer, or is neither a master that serves nor a replica that may be promoted";
        throw new DiagnosticException(CommandLineErrors.UnknownName.At(
            name,
            $"{problem}. Only a Redis Cluster and a Sentinel set can switch over. Their masters here: {masters}.",
            remedy: "Name the replica to promote, or the master to relieve. `redisinfra status` shows the roles."));
    }

    private static IEnumerable<ServingShard> ShardsOf(ObservedTopology topology)
    {
        if (topology is ObservedTopology.RedisCluster cluster)
        {
            var replicas = cluster.Views.Live.Where(view => !view.Self.Flags.HasFlag(NodeFlags.NoFailover))
                .ToLookup(view => view.Self.Master, view => view.Member.Name);
            foreach (var master in cluster.Views.Live.Where(IsServingMaster))
                yield return new(topology, master.Member.Name, [.. replicas[master.Self.Id]]);
        }
        else if (topology is ObservedTopology.SentinelSet { Views.Master: { } server } set)
        {
            var followers = set.Views.Answering.Where(other => other.IsReplicaOf(server));
            yield return new(
                topology, set.NameOf(server.Endpoint), [.. followers.Select(other => set.NameOf(other.Endpoint))]);
        }
    }

    private static bool IsServingMaster(NodeView.Live view) => view is { IsStateOk: true, Self.HasSlots: true };

    private sealed record ServingShard(ObservedTopology Topology, string Master, IReadOnlyList<string> Replicas);
}
