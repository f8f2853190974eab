using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Sentinel;

/// <summary>
/// The Topology of a Sentinel set: waits until the agents have formed the set as it is declared. It also reverts
/// settings that differ from the declaration, and makes the Sentinels forget removed replicas.
/// </summary>
internal sealed class SentinelTopologyStrategy(ProviderEnvironment environment, EngineLog log)
    : TopologyStrategy<Components.Topology, DeclaredSet>
{
    private const string LeftOut =
        "The rest of the set has a master. The first up after the node is back verifies these pods.";

    private readonly SentinelWork _work = new(environment, log);

    protected override bool IsIdentifiedByName => true;

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SentinelInputs inputs, CancellationToken cancellationToken)
    {
        await using var session = await SentinelSession.OpenAsync(
            environment, inputs, [], Timeouts.Read, cancellationToken);
        var wait = Timeouts.StartSettling(environment.Time);
        do
        {
            var observed = await session.ObserveAsync(inputs.Spec, null, cancellationToken);
            var notChecked = SentinelWork.UncheckedMembers(observed, inputs.Spec).ToList();
            if (notChecked.Count > 0)
            {
                await log.UncheckedAsync(request.Urn, "the state", notChecked);
                return true;
            }

            var plan = SentinelSetPlanner.Plan(observed, inputs.Spec, []);
            if (plan is SentinelSetPlan.Refused refused)
                await log.DriftAsync(request.Urn, refused.Reasons);
            if (plan is not SentinelSetPlan.NotReady)
                return plan is SentinelSetPlan.Steps;
        }
        while (await wait.TryPauseAsync(cancellationToken));

        return true;
    }

    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag) =>
        [("state", new("ok")), ("master", PropertyValue.Computed)];

    /// <summary>A new deployment has no data that could move.</summary>
    protected override Task PreviewUnknownUpdateAsync(Urn urn, PropertyBag bag, PropertyBag oldBag) =>
        log.InfoAsync(urn, EffectKind.Data, EngineLog.Unknown);

    protected override Task PreviewAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var old = change.OldInputs;
        var leaving = inputs.Spec.Leaving(old?.Spec);
        var unknown = old is null ? $"unknown until deployed; when all are new, {FormatNewSet(inputs.Spec)}"
            : FormatChanges(old, inputs);
        return _work.PreviewAsync(
            change, leaving, before: null, unknown, observed => SentinelSetPlanner.Plan(observed, inputs.Spec, leaving),
            cancellationToken);
    }

    protected override async Task RunAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var leaving = inputs.Spec.Leaving(change.OldInputs?.Spec);
        await using var session = await SentinelSession.OpenAsync(
            environment, inputs, leaving, Timeouts.Update, cancellationToken);
        SentinelSetPlan Plan(ObservedSet observed) =>
            AbsentInstances.Plan(observed, inputs.Spec, leaving, [.. session.Absent.Select(pod => pod.Name)]);

        var outcome = await _work.RunAsync(change, session, null, Plan, cancellationToken);
        var isComplete = session.Absent.Count == 0;
        if (isComplete)
            await log.InfoAsync(change.Urn, Summary(inputs, outcome));
        else
            await log.WarnAsync(change.Urn, session.Absent.Warning(inputs.Where, LeftOut).ToString());
        AddObserved(change.Outputs, inputs.Spec, outcome.Seen, isComplete ? "ok" : "degraded");
    }

    /// <summary>
    /// Reads the live state. An empty id tells the engine that the set is gone, because none of its pods exists. An
    /// unreachable set is an error instead, because it may still exist.
    /// </summary>
    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var bag = request.Inputs;
        var inputs = Require(bag);
        await using var session = await SentinelSession.OpenAsync(
            environment, inputs, [], Timeouts.Read, cancellationToken);
        if (await ArePodsGoneAsync(session.Client, inputs.Spec, cancellationToken))
            return new ReadResponse { Id = "" };
        var observed = await session.ObserveAsync(inputs.Spec, null, cancellationToken);
        if (!observed.Answering.Any() && !observed.Watching.Any())
        {
            await log.UncheckedAsync(request.Urn, "the state", new FailureReason("no server and no Sentinel answers"));
            return await base.ReadAsync(request, cancellationToken);
        }

        var errors = SentinelHealth.Check(observed).Where(finding => finding.Severity == Severity.Error).ToList();
        await log.DriftAsync(request.Urn, errors);
        await log.UncheckedAsync(request.Urn, "the state", SentinelWork.UncheckedMembers(observed, inputs.Spec));
        var outputs = OutputsOf(bag);
        AddObserved(outputs, inputs.Spec, observed, errors.Count == 0 ? "ok" : "degraded");
        return new ReadResponse { Id = inputs.Id, Inputs = bag, Outputs = outputs };
    }

    private static string FormatNewSet(DeclaredSet set) =>
        $"{set.Members[0].Name} is the master of {Amounts.Count(set.Members.Length - 1, "replica")}, and "
        + $"{set.Sentinels.Length} Sentinels watch it with quorum {set.Quorum}";

    private static string FormatChanges(SentinelInputs old, SentinelInputs inputs)
    {
        // Members that join are those that would leave if the change were reversed.
        var joining = old.Spec.Leaving(inputs.Spec).Select(member => member.Name).ToList();
        var leaving = inputs.Spec.Leaving(old.Spec).Select(member => member.Name).ToList();
        var parts = new List<string>();
        if (joining.Count > 0)
            parts.Add($"{Amounts.List(joining)} join");
        if (leaving.Count > 0)
            parts.Add($"when {Amounts.List(leaving)} have left, the Sentinels forget them");

        return $"{inputs.Spec.Where}: {string.Join("; ", parts.Append("the set is verified at the end"))}";
    }

    private static string Summary(SentinelInputs inputs, SentinelSetOutcome outcome)
    {
        var how = outcome.Done.IsEmpty ? "found as declared" : "corrected";
        var steps = outcome.Done.Length;
        var done = steps == 0 ? "" : $" in {Amounts.Time(outcome.Elapsed)} and {Amounts.Count(steps, "step")}";
        return $"{inputs.Spec.Where} {how}{done}: master {inputs.Spec.NameOf(outcome.Seen.Master!.Endpoint)}, "
            + $"{Amounts.Count(inputs.Spec.Members.Length - 1, "replica")}, {inputs.Spec.Sentinels.Length} Sentinels "
            + $"that agree, quorum {inputs.Spec.Quorum}";
    }

    /// <summary>Adds the outputs that describe the observed set.</summary>
    private static void AddObserved(
        Dictionary<string, PropertyValue> outputs, DeclaredSet set, ObservedSet observed, string state)
    {
        outputs["state"] = new PropertyValue(state);
        outputs["master"] = new PropertyValue(observed.Master is { } master ? set.NameOf(master.Endpoint) : "");
    }
}
