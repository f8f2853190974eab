using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Sentinel;

/// <summary>The common part of a set's Drain and Topology: observes, previews and works.</summary>
internal sealed class SentinelWork(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>
    /// The pods exist when this begins. Sentinel needs about 20 s for a failover whose first attempt fails. Agents
    /// forget a removed Sentinel when the kubelet has updated their list of Sentinels, which can take 90 s.
    /// </summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(15);

    /// <summary>Carries out the plan's steps until none is left.</summary>
    public async Task<SentinelSetOutcome> RunAsync(
        Change<SentinelInputs> change, SentinelSession session, DeclaredSet? before,
        Func<ObservedSet, SentinelSetPlan> plan, CancellationToken cancellationToken)
    {
        var (urn, inputs) = (change.Urn, change.Inputs);
        using var late = new CancellationTokenSource(change.TimeoutOr(s_timeout), environment.Time);
        using var any = CancellationTokenSource.CreateLinkedTokenSource(
            cancellationToken, environment.EngineGone, late.Token);
        var options = new SentinelSetOptions
        {
            Timeout = s_patience,
            Step = step => log.Progress(urn, SentinelSetStepText.Format(
                step, endpoint => inputs.Spec.NameOf(endpoint, before?.Members.Concat(before.Sentinels)))),
            Report = line => log.Progress(urn, line),
        };
        var runner = new SentinelSetRunner(
            session.Nodes, token => session.LookAsync(inputs.Spec, before, token), plan, options);
        return await runner.RunAsync(any.Token);
    }

    /// <summary>Reports what would be done.</summary>
    public Task PreviewAsync(
        Change<SentinelInputs> change, IEnumerable<DeclaredMember> leaving, DeclaredSet? before, string unknown,
        Func<ObservedSet, SentinelSetPlan> plan, CancellationToken cancellationToken)
    {
        var (urn, inputs, old) = (change.Urn, change.Inputs, change.Old);
        // The servers still have the passwords and the TLS of the last update.
        var now = old is null ? inputs : inputs with
        {
            Access = old.Access,
            Kubernetes = inputs.Kubernetes?.WithTlsOf(old.Kubernetes),
        };
        return environment.TryAsync(
            Timeouts.Plan,
            async token =>
            {
                await using var session = await SentinelSession.OpenAsync(
                    environment, now, leaving, Timeouts.Preview, token);
                var seen = await session.LookAsync(inputs.Spec, before, token);
                await (plan(seen) switch
                {
                    SentinelSetPlan.Steps steps =>
                        log.InfoAsync(urn, EffectKind.Data, string.Join('\n', steps.All.Select(
                        step => SentinelSetStepText.Format(step, endpoint => inputs.Spec.NameOf(endpoint, leaving)))
                        .Prepend($"{inputs.Spec.Where}: {Amounts.Count(steps.All.Count(), "step")}"))),
                    SentinelSetPlan.Refused refused =>
                        log.WarnAsync(urn, EffectKind.Data, string.Join('\n', refused.Reasons)),
                    SentinelSetPlan.NotReady waiting when Answers(seen) => log.InfoAsync(
                        urn, EffectKind.Data, $"{unknown}; now: "
                        + Amounts.List(waiting.Reasons.Select(found => $"{found.Where}: "
                            + $"{found.Text.TrimEnd('.')}"))),
                    SentinelSetPlan.NotReady => log.InfoAsync(urn, EffectKind.Data, unknown),
                    _ => Task.CompletedTask,
                });
                if (old is not null)
                    await log.UncheckedAsync(urn, Unseen(seen, old.Spec));
            },
            async why =>
            {
                await log.InfoAsync(urn, unknown);
                if (old is not null)
                    await log.UncheckedAsync(urn, new Unchecked("its state", why));
            },
            cancellationToken);
    }

    /// <summary>The servers and Sentinels of <paramref name="set"/> that didn't report their state.</summary>
    public static IEnumerable<Unchecked> Unseen(ObservedSet seen, DeclaredSet set) => Unchecked.Create(
        "the state",
        from one in set.Members.Concat(set.Sentinels)
        join found in seen.Sentinels.Select(sentinel => (sentinel.Endpoint, sentinel.Problem)).Concat(
            seen.Servers.Select(server =>
                (server.Endpoint, Problem: server.IsLoading ? "it is still loading its data" : server.Problem)))
            on one.Endpoint equals found.Endpoint
        where found.Problem is not null
        select (one.Name, found.Problem));

    private static bool Answers(ObservedSet seen) => seen.Answering.Any() || seen.Watching.Any();
}
