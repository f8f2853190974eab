using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// Reports what the Topology of a Redis Cluster would do. The preview doesn't fail if the cluster doesn't exist yet.
/// </summary>
internal sealed class TopologyPreview(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>The Topology comes last, and the changes before it may be the cure, such as more maxclients.</summary>
    private const string RefusedForNow =
        "refused for now: up makes its other changes first, checks again, and fails if this still applies";

    /// <summary>Observes the cluster and reports the plan.</summary>
    /// <param name="old">
    /// The inputs of the last update; null for a new cluster. Members that are no longer declared are drained first.
    /// </param>
    public async Task RunAsync(Urn urn, ClusterInputs inputs, ClusterInputs? old, CancellationToken cancellationToken)
    {
        // A saved plan without this entry would rule out all moves, also if the preview can't find them out.
        await ShownMoves.OfTopology(environment, urn, inputs).KeepAsync(target: null, cancellationToken);
        var unknown = old is not null ? "unknown until deployed"
            : $"unknown until deployed; when the members are new, {FormationFormatter.Plan(inputs.Spec.Desired)}";
        await environment.TryAsync(
            old is not null ? Timeouts.Plan : Timeouts.Preview,
            cancellationToken => ObserveAndReportAsync(urn, inputs, old, unknown, cancellationToken),
            why => old is null ? log.InfoAsync(urn, unknown) : log.UncheckedAsync(urn, "its state", why),
            cancellationToken);
    }

    private async Task ObserveAndReportAsync(
        Urn urn, ClusterInputs inputs, ClusterInputs? old, string unknown, CancellationToken cancellationToken)
    {
        IReadOnlyCollection<Member> before = [.. old?.Spec.Desired.Members ?? []];
        await using var session = await TopologySession.OpenAsync(
            environment, old ?? inputs, inputs, Timeouts.Preview, cancellationToken);
        var declared = inputs.Spec.Desired.Members.ToList();
        if (MemberChanges.Between(before, declared).Moves(declared) is { Length: > 0 } moves)
        {
            // The slots' owners depend on which replica is promoted. The drain's plan shows what happens first.
            await log.InfoAsync(
                urn, EffectKind.Data, $"{moves} in other shards; which members join is unknown until deployed");
            return;
        }
        var names = inputs.Spec.Pods.ToHashSet(StringComparer.Ordinal);
        var leaving = before.Where(member => !names.Contains(member.Name)).ToImmutableArray();
        var observed = await session.Connections.ObserveAsync(
            inputs.Spec.Desired.Members.Concat(leaving), cancellationToken);
        var hasSlots = before.Count > 0 && observed.ClaimedSlots.Count > 0;
        // The result of the drain can't be predicted while a member that stays is unreachable.
        var unreachable = observed.Unreachable.Where(view => Contains(before, view.Member)).ToList();
        var isStayingUnreachable = unreachable.Any(view => names.Contains(view.Member.Name));
        var canForesee = hasSlots && !isStayingUnreachable;
        if (!leaving.IsEmpty && !canForesee)
            await log.InfoAsync(urn, EffectKind.Data, unknown);
        else if (hasSlots)
            await ReportScalingAsync(urn, session, inputs, before, leaving, observed, cancellationToken);
        else
            await ReportFormationAsync(urn, inputs, observed, unknown);
        // The places of new members aren't known yet.
        if (hasSlots && leaving.IsEmpty && before.Count == declared.Count)
        {
            await new MasterSpreading(environment, log, urn, inputs).PreviewAsync(
                session.Connections, observed, cancellationToken);
        }

        await log.UncheckedAsync(urn, "the state", TopologySession.UncheckedMembers(unreachable));
    }

    private async Task ReportFormationAsync(Urn urn, ClusterInputs inputs, ObservedCluster observed, string unknown)
    {
        var plan = FormationPlan.Plan(observed, inputs.Spec.Desired);
        var summary = plan is FormationResult.NotReady ? unknown : FormationFormatter.Plan(plan, inputs.Spec.Desired);
        if (plan is FormationResult.Refused)
            await log.WarnAsync(urn, EffectKind.Data, summary);
        else
            await log.InfoAsync(urn, EffectKind.Data, summary);
    }

    private async Task ReportScalingAsync(
        Urn urn, TopologySession session, ClusterInputs inputs, IReadOnlyCollection<Member> before,
        ImmutableArray<Member> leaving, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var shown = ShownMoves.OfTopology(environment, urn, inputs);
        var owners = leaving.Select(member => member.Shard).ToHashSet();
        if (owners.Any(shard => shard >= inputs.Spec.Desired.Shards.Length))
        {
            var drained = await ShownMoves.OfDrain(environment, urn, inputs).FindPreviewedAsync(cancellationToken);
            await shown.KeepAsync(drained, cancellationToken);
            await log.InfoAsync(urn, "nothing to do once the members that leave have given their slots away");
            return;
        }
        var request = shown.RequestFor(inputs.Spec.Desired, before) with { Target = shown.Saved };
        var plan = await ScaleForecast.PlanAsync(session.Connections, request, leaving, observed, cancellationToken);
        await shown.KeepResultAsync(plan, cancellationToken);
        var joining = Joining(observed, inputs.Spec.Desired, before);
        var lines = PlanText.Lines(plan, details: ShownMoves.Hint);
        if (plan is RebalanceResult.Refused)
            lines = lines.SetItem(0, RefusedForNow);
        var text = (joining.Length == 0 ? "" : $"{joining}; ") + string.Join('\n', lines);
        if (plan is RebalanceResult.Refused)
            await log.WarnAsync(urn, EffectKind.Data, text);
        else if (plan is RebalanceResult.Balanced && joining.Length == 0)
            await log.InfoAsync(urn, text);
        else
            await log.InfoAsync(urn, EffectKind.Data, text);
    }

    /// <summary>
    /// Describes the members that join or are introduced to the others again. A member that was declared before and is
    /// now empty has lost its disk.
    /// </summary>
    private static string Joining(
        ObservedCluster observed, DesiredCluster desired, IReadOnlyCollection<Member> before)
    {
        var joining = desired.Members.Where(member => !ForecastMembers.HasJoined(observed, member)).ToList();
        var declaredBefore = joining.Where(member => Contains(before, member)).ToList();
        var emptied = declaredBefore.Where(member => observed.ViewOf(member) is { KeyCount: 0 }).ToList();
        var unreachable = declaredBefore.Where(member => observed.ViewOf(member) is null).ToList();
        var others = Amounts.List(joining.Except(emptied).Except(unreachable).Select(member => member.Name));
        string[] faults =
        [
            .. emptied.Select(member => $"{member.Name} is empty and joins {FormatDestination(observed, member)}"),
            .. unreachable.Select(member => $"{member.Name} doesn't answer"),
        ];
        List<string> steps = faults.Length == 0 ? [] : [Amounts.Clauses(faults)];
        if (others.Length > 0)
            steps.Add($"{others} join");
        if (observed.Live.Any(view => observed.Live.Any(view.HasLost)))
            steps.Add("members know others by old addresses and are introduced again");
        var returns = StrayReplicas.Find(observed).Where(stray => Contains(desired.Members, stray.Replica))
            .Select(stray => $"{stray.Replica.Name} returns to its shard as a replica of {stray.Master.Name}")
            .ToList();
        if (returns.Count > 0)
            steps.Add(Amounts.Clauses(returns));
        return string.Join("; ", steps);
    }

    private static bool Contains(IEnumerable<Member> members, Member member) =>
        members.Any(other => other.Name == member.Name);

    private static string FormatDestination(ObservedCluster observed, Member member)
    {
        var owner = observed.Live.FirstOrDefault(view => view.Member.Shard == member.Shard && !view.Self.Slots.IsEmpty);
        return owner is null ? $"shard {member.Shard}" : $"as a replica of {owner.Member.Name}";
    }
}
