using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Sentinel;

/// <summary>
/// The code that a set's Drain and Topology share: observes the set, previews a plan, and carries the plan out.
/// </summary>
internal sealed class SentinelWork(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>
    /// The time limit for waiting without progress; the pods already exist by then. Sentinel needs about 20 s for a
    /// failover whose first attempt fails. Agents forget a removed Sentinel when the kubelet has updated their list of
    /// Sentinels, which can take 90 s.
    /// </summary>
    private static readonly TimeSpan s_progressTimeout = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(15);

    /// <summary>Carries out the plan's steps until none is left.</summary>
    public async Task<SentinelSetOutcome> RunAsync(
        Change<SentinelInputs> change, SentinelSession session, DeclaredSet? before,
        Func<ObservedSet, SentinelSetPlan> plan, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        using var limit = new TimeLimit(change.TimeoutOr(s_timeout), environment.Time, cancellationToken);
        var options = new SentinelSetOptions
        {
            Timeout = s_progressTimeout,
            Step = step => log.Progress(urn, SentinelSetStepText.Format(step, NameOf)),
            Report = line => log.Progress(urn, line),
        };
        if (session.Client?.Switchovers(environment) is { } agents)
            options = options with { SwitchOver = (master, stop) => agents.RunAsync(NameOf(master), new(null), stop) };
        var runner = new SentinelSetRunner(
            session.Nodes, cancellationToken => session.ObserveAsync(inputs.Spec, before, cancellationToken), plan,
            options);
        return await runner.RunAsync(limit.Token);

        string NameOf(string endpoint) => inputs.Spec.NameOf(endpoint, before?.Members.Concat(before.Sentinels));
    }

    /// <summary>Reports what would be done.</summary>
    public Task PreviewAsync(
        Change<SentinelInputs> change, IEnumerable<DeclaredMember> leaving, DeclaredSet? before, string unknown,
        Func<ObservedSet, SentinelSetPlan> plan, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        var old = change.OldInputs;
        // The servers still have the passwords and the TLS of the last update.
        var running = old is null ? inputs : inputs with
        {
            Access = old.Access,
            Kubernetes = inputs.Kubernetes?.WithTlsOf(old.Kubernetes),
        };
        return environment.TryAsync(
            Timeouts.Plan,
            async cancellationToken =>
            {
                await using var session = await SentinelSession.OpenAsync(
                    environment, running, leaving, Timeouts.Preview, cancellationToken);
                var observed = await session.ObserveAsync(inputs.Spec, before, cancellationToken);
                var result = plan(observed);
                if (result is SentinelSetPlan.Steps steps)
                    await log.InfoAsync(urn, EffectKind.Data, FormatSteps(steps, inputs.Spec, leaving));
                else if (result is SentinelSetPlan.Refused refused)
                    await log.WarnAsync(urn, EffectKind.Data, string.Join('\n', refused.Reasons));
                else if (result is SentinelSetPlan.NotReady)
                    await log.InfoAsync(urn, EffectKind.Data, unknown);

                if (old is not null)
                    await log.UncheckedAsync(urn, "the state", UncheckedMembers(observed, old.Spec));
            },
            async why =>
            {
                await log.InfoAsync(urn, unknown);
                if (old is not null)
                    await log.UncheckedAsync(urn, "its state", why);
            },
            cancellationToken);
    }

    /// <summary>The servers and Sentinels of <paramref name="set"/> that didn't report their state.</summary>
    public static IEnumerable<(string Name, string Why)> UncheckedMembers(ObservedSet observed, DeclaredSet set)
    {
        var ofSentinels = observed.Sentinels.Select(sentinel => (sentinel.Endpoint, sentinel.Problem));
        var ofServers = observed.Servers.Select(
            server => (server.Endpoint, Problem: server.IsLoading ? "it is still loading its data" : server.Problem));
        var problems = ofSentinels.Concat(ofServers).Where(entry => entry.Problem is not null)
            .ToLookup(entry => entry.Endpoint, entry => entry.Problem!);
        return set.Members.Concat(set.Sentinels)
            .SelectMany(member => problems[member.Endpoint].Select(problem => (member.Name, problem)));
    }

    private static string FormatSteps(SentinelSetPlan.Steps steps, DeclaredSet set, IEnumerable<DeclaredMember> leaving)
    {
        var heading = $"{set.Where}: {Amounts.Count(steps.All.Count(), "step")}";
        var lines = steps.All.Select(
            step => SentinelSetStepText.Format(step, endpoint => set.NameOf(endpoint, leaving)));
        return string.Join('\n', lines.Prepend(heading));
    }
}
