using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Sentinel;

/// <summary>
/// redisinfra:index:SentinelDrain: runs before the pods change. Members that leave aren't promoted any more, and a
/// master that leaves hands over. Its outputs are the numbers of servers and Sentinels for the workloads.
/// </summary>
internal sealed class SentinelDrainResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.SentinelDrain, SentinelInputs>
{
    private readonly SentinelWork _work = new(environment, log);

    /// <summary>The length of a list is known even when some of its items aren't.</summary>
    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag, SentinelInputs? inputs)
    {
        if (bag.Find("members") is { } members && members.TryGetArray(out var servers))
            yield return ("memberCount", new PropertyValue(servers.Length));
        if (bag.Find("sentinels") is { } others && others.TryGetArray(out var sentinels))
            yield return ("sentinelCount", new PropertyValue(sentinels.Length));
    }

    protected override Task PreviewAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        var (inputs, old) = (change.Inputs, change.Old);
        if (old is null || inputs.Leaving(old).IsEmpty)
            return Task.CompletedTask;
        SentinelSetPlan Plan(ObservedSet seen)
        {
            if (seen.Master is { } master)
                environment.Plans.Keep(PlanKey(change.Urn), old.Id, old.NameOf(master.Endpoint));
            return SentinelDrainPlanner.Plan(seen, old.Set, inputs.Set);
        }

        return _work.PreviewAsync(change, inputs.Leaving(old), old.Set,
            $"{Names(old, inputs)} leave; the steps before that are unknown until deployed", Plan, cancellationToken);
    }

    /// <summary>Does nothing for a new set: it has no earlier members that could leave.</summary>
    protected override Task RunAsync(Change<SentinelInputs> change, CancellationToken cancellationToken) =>
        change.Old is not { } old || change.Inputs.Leaving(old).IsEmpty ? Task.CompletedTask
            : DrainAsync(change, old, cancellationToken);

    protected override Task RemoveAsync(Urn urn, SentinelInputs inputs, CancellationToken cancellationToken) =>
        new ClaimKeeper(environment, log).EndAsync(
            urn, inputs.Set.Where, inputs.Kubernetes, inputs.Names, cancellationToken);

    private string PlanKey(Urn urn) => PlanMemory.KindOf(Schema, urn);

    private async Task DrainAsync(
        Change<SentinelInputs> change, SentinelInputs old, CancellationToken cancellationToken)
    {
        var (urn, inputs) = (change.Urn, change.Inputs);
        var shown = environment.Plans.Take(PlanKey(urn), old.Id);
        SentinelSetPlan Plan(ObservedSet seen)
        {
            if (seen.Master is { } master)
            {
                var found = old.NameOf(master.Endpoint);
                if (shown is not null && found != shown)
                    return new SentinelSetPlan.Refused([Other(inputs, shown, found)]);
                shown = null; // later steps may change the master
            }
            return SentinelDrainPlanner.Plan(seen, old.Set, inputs.Set);
        }

        await using var session = await OpenAsync(old, inputs, cancellationToken);
        var outcome = await _work.RunAsync(change, session, old.Set, Plan, cancellationToken);
        var handed = outcome.Done.Any(step => step is SentinelSetStep.HandOver) ? "the master handed over, " : "";
        await log.InfoAsync(urn, $"{inputs.Set.Where}: {Names(old, inputs)} can be removed: {handed}the master is "
            + $"{inputs.NameOf(outcome.Seen.Master?.Endpoint ?? "")}");
    }

    /// <summary>
    /// Servers still have the passwords that they were started with, unless an earlier run has set the new ones.
    /// </summary>
    private async Task<SentinelSession> OpenAsync(
        SentinelInputs old, SentinelInputs inputs, CancellationToken cancellationToken)
    {
        var others = old.Set.Members.Concat(old.Set.Sentinels).ToList();
        var session = await SentinelSession.OpenAsync(
            environment, inputs with { Servers = old.Servers, Sentinels = old.Sentinels, Kubernetes = old.Kubernetes },
            others, Timeouts.Make, cancellationToken);
        if (old.Servers == inputs.Servers && old.Sentinels == inputs.Sentinels)
            return session;
        var seen = await session.LookAsync(inputs.Set, old.Set, cancellationToken);
        if (!seen.Servers.Any(one => one.IsDenied) && !seen.Sentinels.Any(one => one.IsDenied))
            return session;
        await session.DisposeAsync();
        return await SentinelSession.OpenAsync(environment, inputs, others, Timeouts.Make, cancellationToken);
    }

    private static Diagnostic Other(SentinelInputs inputs, string shown, string found) =>
        ServerErrors.PlanOutdated.At(inputs.Set.Where, $"The master is {found}, and the plan was shown for {shown}.");

    private static string Names(SentinelInputs old, SentinelInputs inputs) =>
        Amounts.List(inputs.Leaving(old).Select(one => one.Name), 8);
}
