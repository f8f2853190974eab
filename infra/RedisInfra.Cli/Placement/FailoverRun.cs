using RedisInfra.Admin.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary>Shows a <see cref="ClusterRecovery"/> or the <see cref="SetRecovery"/> of each set, and runs it.</summary>
internal sealed class FailoverRun(IAnsiConsole console, LiveDeployment deployment, Approval approval)
{
    private const string Consequences = "Writes that hadn't reached these servers are lost, and so are writes that the "
        + "lost servers accepted while they were cut off. All PVCs are kept, and the old masters return as replicas.";

    /// <returns>Whether all keys have a master now.</returns>
    public async Task<bool> RunAsync(CancellationToken cancellationToken)
    {
        var shown = await ReadAsync(cancellationToken);
        Show(shown);
        if (!shown.HasWork)
        {
            console.WriteLine("Nothing was changed: no lost master has a replica to promote.");
            return shown.IsComplete;
        }

        console.WriteLine(Consequences);
        await approval.RequireOffAsync(shown.Census, shown.Machines, cancellationToken);
        await approval.RequireYesAsync(deployment.Name, "Go on without these servers?", cancellationToken);

        // The questions may have been open for minutes, in which a machine may have returned.
        var plan = await ReadAsync(cancellationToken);
        if (!plan.Machines.SequenceEqual(shown.Machines) || !plan.Summaries.SequenceEqual(shown.Summaries))
        {
            throw new DiagnosticException(ServerErrors.PlanOutdated.At(
                deployment.Name, remedy: "Nothing was changed. Run the command again."));
        }

        await approval.RequireOffAsync(plan.Census, plan.Machines, cancellationToken);

        if (!await StopAsync(plan.Stuck, cancellationToken))
            return false;
        var isClusterDone = plan.Cluster is null || await RecoverClusterAsync(plan, plan.Cluster, cancellationToken);
        var areSetsDone = await Concurrently.SelectAsync(
            plan.Sets.Where(set => set.HasCopy), set => RecoverSetAsync(set, cancellationToken));
        return isClusterDone && areSetsDone.All(isDone => isDone) && plan.IsComplete;
    }

    private async Task<Situation> ReadAsync(CancellationToken cancellationToken)
    {
        var observation = await deployment.ObserveAsync(cancellationToken);
        var cluster = observation.Topologies.OfType<ObservedTopology.RedisCluster>().SingleOrDefault();
        var sets = observation.Topologies.OfType<ObservedTopology.SentinelSet>().ToList();
        var members = cluster?.Views.Views.Select(view => view.Member.Name) ?? [];
        List<string> pods = [.. members, .. sets.SelectMany(set => set.Declared.AllPods)];
        if (pods.Count == 0)
        {
            throw new DiagnosticException(PlacementErrors.NothingToPromote.At(
                deployment.Name,
                "The deployment has no Redis replica that could be promoted.",
                cause: "It is a standalone server, a pool without replicas, or a ZooKeeper ensemble, which elects "
                    + "its leader by itself, and only with a majority.",
                remedy: "If a node is down, bring it back. If it is gone for good, run `redisinfra replace-node`, "
                    + "which says what would be lost."));
        }

        var census = await deployment.ReadCensusAsync(observation, cancellationToken);
        var lost = census.FindLost(pods, observation);
        var stuck = StuckMaster.FindAll(observation, lost.Keys);
        List<string> stuckPods = [.. stuck.Select(master => master.Pod)];
        List<string> gone = [.. lost.Keys, .. stuckPods];
        var reports = observation.Pods.Where(pod => pod.Agent?.Health is not null)
            .ToDictionary(pod => pod.Name, pod => pod.Agent!.Health!);
        var views = cluster is null ? null : StuckMaster.Without(cluster.Views, stuckPods);
        var situation = new Situation(
            census, lost, views, views is null ? null : ClusterRecovery.Plan(views, gone, reports),
            [.. sets.Select(set => SetRecovery.Plan(set, observation, gone, stuckPods)).OfType<SetRecovery>()]);

        // A master without a successor may have the only copy of its keys, in its memory.
        var promoted = situation.Successors.ToHashSet();
        var replaced = reports.Where(report => promoted.Contains(report.Key))
            .Select(report => report.Value.AwaitedMaster?.Pod);
        return situation with
        {
            Stuck = [.. stuck.IntersectBy(replaced, master => master.Pod)],
            Gaps = [.. from report in reports
                       where promoted.Contains(report.Key) && report.Value.AwaitedMaster is not null
                       select $"{report.Key} wasn't elected, because {report.Value.AwaitedMaster!.Reason}."],
        };
    }

    /// <returns>False if a master works again.</returns>
    private async Task<bool> StopAsync(IEnumerable<StuckMaster> masters, CancellationToken cancellationToken)
    {
        foreach (var master in masters.Where(master => master.HasAgent))
        {
            var reply = await deployment.CallAsync(master.Pod, new AgentCall.GiveUpMaster(), cancellationToken);
            if (reply.Outcome == AgentOutcome.Done)
                continue;
            console.WriteLine($"No replica was promoted, because {master.Pod} wasn't stopped: {reply.Message}.");
            return false;
        }

        return true;
    }

    private void Show(Situation situation)
    {
        foreach (var pods in situation.Lost.GroupBy(pod => Amounts.List(pod.Value), pod => pod.Key))
            console.WriteLine($"Lost with the machine of {pods.Key}: {Amounts.List(pods)}");
        foreach (var master in situation.Stuck)
            console.WriteLine($"Stop {master.Pod}, which {master.State}.");
        foreach (var gap in situation.Gaps)
            console.WriteLine(gap);
        foreach (var promotion in situation.Cluster?.Promotions ?? [])
            console.WriteLine($"Promote for slots {promotion.Master.Slots}: {promotion.Facts}.");
        if (situation.Cluster is { HasWork: true, RaisesEpochs: true })
            console.WriteLine("Raise the epochs of all masters, so that no member that returns gets slots back.");
        if (situation.Cluster is { Unserved.IsEmpty: false } cluster)
        {
            console.WriteLine($"{PlacementErrors.NothingToPromote.At($"slots {cluster.Unserved}")}");
            console.WriteLine(
                "Unless cluster-require-full-coverage is no, all shards stay down until these slots have a master. If "
                + "you will bring a lost machine back for that, promotions now can lose its writes needlessly.");
        }

        foreach (var set in situation.Sets)
        {
            if (!set.HasCopy)
                console.WriteLine($"{PlacementErrors.NothingToPromote.At(set.Name)}");
            else if (set.Candidates.IsEmpty)
                console.WriteLine($"{set.Name}: the master stays, and no longer waits for the lost pods.");
            else
                console.WriteLine($"{set.Name}: elect the newest data. {string.Join("; ", set.Candidates)}.");
        }
    }

    private async Task<bool> RecoverClusterAsync(
        Situation situation, ClusterRecovery plan, CancellationToken cancellationToken)
    {
        await using var connections = await deployment.ConnectToMembersAsync(cancellationToken);
        var promoter = new LostMasterPromoter(
            connections, [.. situation.Views!.Live.Select(view => view.Member)], line => console.WriteLine(line));
        await promoter.PromoteAsync(plan, cancellationToken);
        if (plan.RaisesEpochs && !await promoter.TryRaiseEpochsAsync(cancellationToken))
        {
            console.WriteLine($"{PlacementErrors.EpochsNotRaised.At(deployment.Name)}");
            return false;
        }

        console.WriteLine("All members that answer agree on the masters.");
        return true;
    }

    private async Task<bool> RecoverSetAsync(SetRecovery set, CancellationToken cancellationToken)
    {
        var call = new AgentCall.IgnoreLost([.. set.Lost.Select(SetRecovery.HostOf)]);
        var replies = await Concurrently.SelectAsync(
            set.Survivors, pod => deployment.CallAsync(pod, call, cancellationToken));
        if (set.Survivors.Zip(replies).FirstOrDefault(pair => pair.Second.Outcome != AgentOutcome.Done)
            is (var refuser, { } refusal))
        {
            console.WriteLine($"{refuser} doesn't go on without the lost pods: {refusal.Message}");
            return false;
        }

        var wait = new Wait(
            $"a master of {set.Name}", TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(1), TimeProvider.System);
        do
        {
            foreach (var pod in set.Survivors)
            {
                var reply = await deployment.CallAsync(pod, new AgentCall.CheckHealth(), cancellationToken);
                if (!SetRecovery.AcceptsWrites(reply.Health, reply.Status is { IsReady: true }))
                    continue;
                console.WriteLine($"{pod} is the master of {set.Name}, and accepts writes.");
                return true;
            }
        }
        while (await wait.TryPauseAsync(cancellationToken));

        console.WriteLine($"No master of {set.Name} accepts writes yet. redisinfra status says why.");
        return false;
    }

    /// <param name="Lost">The machines of each pod that has no ready node.</param>
    /// <param name="Views">The members' views without stuck masters; null unless it is a Redis Cluster.</param>
    /// <param name="Cluster">Null if the deployment isn't a Redis Cluster.</param>
    /// <param name="Sets">The sets that have lost pods, and accept no writes.</param>
    private sealed record Situation(
        NodeCensus Census, Dictionary<string, IReadOnlyList<string>> Lost, ObservedCluster? Views,
        ClusterRecovery? Cluster, IReadOnlyList<SetRecovery> Sets)
    {
        /// <summary>The masters that are stopped first.</summary>
        public IReadOnlyList<StuckMaster> Stuck { get; init; } = [];

        /// <summary>A sentence for each successor that its agent has kept from an election.</summary>
        public IReadOnlyList<string> Gaps { get; init; } = [];

        /// <summary>The pods that are promoted, or among which agents elect.</summary>
        public IEnumerable<string> Successors =>
        [
            .. Cluster?.Promotions.Select(promotion => promotion.Replica.Name) ?? [],
            .. Sets.Where(set => set.HasCopy).SelectMany(set => set.Survivors),
        ];

        public bool HasWork => Cluster is { HasWork: true } || Sets.Any(set => set.HasCopy);

        /// <summary>Whether every shard has a master, or a copy to promote.</summary>
        public bool IsComplete => Cluster is not { Unserved.IsEmpty: false } && Sets.All(set => set.HasCopy);

        public IReadOnlyList<string> Machines =>
            [.. Lost.Values.SelectMany(machines => machines).Distinct().Order(StringComparer.Ordinal)];

        public IEnumerable<string> Summaries =>
            [Cluster?.Summary ?? "", .. Sets.Select(set => set.Summary), .. Stuck.Select(master => master.Pod)];
    }
}
