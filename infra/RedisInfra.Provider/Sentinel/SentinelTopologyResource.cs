using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Sentinel;

/// <summary>
/// redisinfra:index:SentinelTopology: runs after the pods have changed, and waits until the agents have formed the set
/// as it is declared. Every operation first observes the current state, so it continues where an interrupted one
/// stopped.
/// </summary>
internal sealed class SentinelTopologyResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.SentinelTopology, SentinelInputs>
{
    private readonly SentinelWork _work = new(environment, log);

    protected override async IAsyncEnumerable<Drift> WatchAsync(
        SentinelInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var session = await SentinelSession.OpenAsync(
            environment, inputs, [], Timeouts.Preview, cancellationToken);
        while (true)
        {
            var seen = await session.LookAsync(inputs.Set, null, cancellationToken);
            var unseen = SentinelWork.Unseen(seen, inputs.Set).ToList();
            yield return unseen.Count > 0 ? Drift.Unknown(unseen) : SentinelSetPlanner.Plan(seen, inputs.Set, []) switch
            {
                SentinelSetPlan.Steps => Drift.Work,
                SentinelSetPlan.Refused refused => Drift.Stuck(refused.Reasons),
                SentinelSetPlan.NotReady => Drift.Unsettled,
                _ => Drift.None,
            };
        }
    }

    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(
        PropertyBag bag, SentinelInputs? inputs) => SentinelOutputs.Expect(inputs);

    protected override Task PreviewUnknownAsync(Urn urn) => log.InfoAsync(urn, EffectKind.Data, EngineLog.Unknown);

    protected override Task PreviewAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        var (inputs, old) = (change.Inputs, change.Old);
        var leaving = inputs.Leaving(old);
        var unknown = old is null ? $"unknown until deployed; when all are new, {Form(inputs)}"
            : Changes(old, inputs);
        return _work.PreviewAsync(
            change, leaving, null, unknown, seen =>
                SentinelSetPlanner.Plan(seen, inputs.Set, leaving), cancellationToken);
    }

    protected override async Task RunAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var leaving = inputs.Leaving(change.Old);
        await using (var session = await SentinelSession.OpenAsync(
            environment, inputs, leaving, Timeouts.Make, cancellationToken))
        {
            var outcome = await _work.RunAsync(
                change, session, null, seen => SentinelSetPlanner.Plan(seen, inputs.Set, leaving), cancellationToken);
            await log.InfoAsync(change.Urn, Summary(inputs, outcome));
            SentinelOutputs.See(change.Outputs, inputs, outcome.Seen, "ok");
        }

        await new ClaimKeeper(environment, log).RemoveLeftAsync(
            change.Urn, inputs.Kubernetes, change.Old?.Names, inputs.Names, cancellationToken);
    }

    /// <summary>
    /// Reads the live state; without an id when no pod exists any more. A set that can't be reached may still exist.
    /// </summary>
    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var bag = request.Inputs;
        if (bag.Find("members") is null)
            throw new DiagnosticException(ProviderErrors.CannotImport.At($"SentinelTopology {request.Id}"));
        var inputs = Require(bag);
        await using var session = await SentinelSession.OpenAsync(
            environment, inputs, [], Timeouts.Read, cancellationToken);
        if (await session.ArePodsGoneAsync(inputs.Set, cancellationToken))
            return new ReadResponse { Id = "" };
        var seen = await session.LookAsync(inputs.Set, null, cancellationToken);
        if (!seen.Answering.Any() && !seen.Watching.Any())
        {
            throw new UnreachableException(
                ProviderErrors.CannotRefresh.At(inputs.Set.Where, "No server and no Sentinel answers."));
        }
        var errors = SentinelHealth.Check(seen).Where(one => one.Severity == Severity.Error).ToList();
        foreach (var error in errors.Take(10))
            await log.WarnAsync(request.Urn, EffectKind.Drift, error.ToString());
        await log.UncheckedAsync(request.Urn, SentinelWork.Unseen(seen, inputs.Set));
        var outputs = OutputsOf(bag, inputs);
        SentinelOutputs.See(outputs, inputs, seen, errors.Count == 0 ? "ok" : "degraded");
        return new ReadResponse { Id = inputs.Id, Inputs = bag, Outputs = outputs };
    }

    private static string Form(SentinelInputs inputs) =>
        $"{inputs.Set.Members[0].Name} is the master of {Amounts.Count(inputs.Set.Members.Length - 1, "replica")}, and "
        + $"{inputs.Set.Sentinels.Length} Sentinels watch it with quorum {inputs.Set.Quorum}";

    private static string Changes(SentinelInputs old, SentinelInputs inputs)
    {
        var joining = old.Leaving(inputs).Select(one => one.Name).ToList(); // the old inputs don't have them
        var leaving = inputs.Leaving(old).Select(one => one.Name).ToList();
        var parts = new List<string>();
        if (joining.Count > 0)
            parts.Add($"{Amounts.List(joining, 8)} join");
        if (leaving.Count > 0)
            parts.Add($"when {Amounts.List(leaving, 8)} have left, the Sentinels forget them");

        return $"{inputs.Set.Where}: {string.Join("; ", parts.Append("then the set is verified"))}";
    }

    private static string Summary(SentinelInputs inputs, SentinelSetOutcome outcome)
    {
        var how = outcome.Done.IsEmpty ? "found as declared" : "corrected";
        var steps = outcome.Done.Length;
        var done = steps == 0 ? "" : $" in {Amounts.Time(outcome.Elapsed)} and {Amounts.Count(steps, "step")}";
        return $"{inputs.Set.Where} {how}{done}: master {inputs.NameOf(outcome.Seen.Master!.Endpoint)}, "
            + $"{Amounts.Count(inputs.Set.Members.Length - 1, "replica")}, {inputs.Set.Sentinels.Length} Sentinels "
            + $"that agree, quorum {inputs.Set.Quorum}";
    }
}
