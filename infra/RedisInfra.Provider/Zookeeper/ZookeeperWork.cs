using Pulumi;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>The common part of an ensemble's Drain and Topology: previews and changes votes.</summary>
internal sealed class ZookeeperWork(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>The time that a step may wait for a server that starts.</summary>
    private static readonly TimeSpan s_stepTimeout = TimeSpan.FromMinutes(3);

    /// <param name="password">The password that the pods were started with.</param>
    /// <param name="joins">Whether servers also get votes, instead of only losing them.</param>
    public async Task RunAsync(
        Change<ZookeeperInputs> change, string? password, bool joins, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.RequireKubernetes(), cancellationToken);
        var resizer = new EnsembleResizer(Access(client, password, Timeouts.Update), inputs.Where);
        var nodes = NodeGuard.For(environment, inputs);
        // Without a change of the votes, a server that is already absent isn't needed.
        var absent = await nodes.FindAsync(cancellationToken);
        var needed = inputs.Spec.Pods.Except(absent.Select(pod => pod.Name)).ToHashSet();
        await nodes.GuardAsync(
            pod => needed.Contains(pod.Name), ResizeAsync, () => "Votes only change while all servers are up.",
            cancellationToken);

        async Task ResizeAsync(CancellationToken stop)
        {
            var done = await resizer.RunAsync(
                inputs.Spec.Servers, joins, s_stepTimeout, step => log.Progress(urn, step), stop);
            if (done.Count > 0)
                await log.InfoAsync(urn, $"{inputs.Where}: {string.Join(", ", done)}: done");
        }
    }

    /// <summary>Reports what would be done.</summary>
    public Task PreviewAsync(Change<ZookeeperInputs> change, bool joins, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        var old = change.OldInputs!;
        Task Unknown(FailureReason why) => log.UncheckedAsync(urn, "the votes", why);

        return environment.TryAsync(
            Timeouts.Plan,
            async cancellationToken =>
            {
                var client = await environment.OpenKubernetes(inputs.RequireKubernetes(), cancellationToken);
                var access = Access(client, old.Access.Password, Timeouts.Preview);
                var view = await new EnsembleResizer(access, inputs.Where).LookAsync(
                    inputs.Spec.Servers, cancellationToken);
                if (view.Split is { } split)
                    await log.WarnAsync(urn, EffectKind.Data, split.ToString());
                else if (view.Configuration is { } configuration)
                    await ReportStepsAsync(urn, inputs, configuration, view, joins);
                else
                    await Unknown(new FailureReason("no server reports who votes"));
            },
            Unknown, cancellationToken);
    }

    /// <summary>Whether other servers vote than the declared ones, or that can't be found out.</summary>
    public async Task<bool> HasDriftedAsync(Urn urn, ZookeeperInputs inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.RequireKubernetes(), cancellationToken);
        var resizer = new EnsembleResizer(Access(client, inputs.Access.Password, Timeouts.Read), inputs.Where);
        var wait = Timeouts.StartSettling(environment.Time);
        EnsembleView view;
        do
        {
            view = await resizer.LookAsync(inputs.Spec.Servers, cancellationToken);
            var notServing = inputs.Spec.Servers.Where(server => view.Roles[server.Id] == ZookeeperRole.None).ToList();
            if (notServing.Count > 0)
            {
                var reasons = notServing.Select(server => (server.Pod, "no answer, or no leader"));
                await log.UncheckedAsync(urn, "the state", reasons);
                return true;
            }

            if (view is { Split: null, Configuration: { } configuration })
            {
                var plan = ZookeeperPlanner.Plan(inputs.Where, configuration, view.Roles, inputs.Spec.Servers);
                if (plan is ZookeeperPlan.Refused refused)
                    await log.DriftAsync(urn, refused.Findings);
                return plan is not (ZookeeperPlan.Refused or ZookeeperPlan.Balanced);
            }
        }
        while (await wait.TryPauseAsync(cancellationToken));

        // An election only looks like a split for a moment. The update fails if the ensemble stays unsettled.
        if (view.Split is { } split)
            await log.DriftAsync(urn, split);
        return true;
    }

    private async Task ReportStepsAsync(
        Urn urn, ZookeeperInputs inputs, ZookeeperConfiguration configuration, EnsembleView view, bool joins)
    {
        var plan = ZookeeperPlanner.Plan(inputs.Where, configuration, view.Roles, inputs.Spec.Servers);
        if (plan is ZookeeperPlan.Refused refused)
        {
            foreach (var finding in refused.Findings)
                await log.WarnAsync(urn, EffectKind.Data, finding.ToString());
            return;
        }

        var steps = ZookeeperPlanner.Steps(configuration, inputs.Spec.Servers);
        var reported = steps.Where(step => joins == (step is ZookeeperStep.Join)).ToList();
        if (reported.Count == 0)
            return;

        // The Drain has removed the votes of leaving servers before any server joins.
        foreach (var step in steps.Where(step => step is ZookeeperStep.Leave && joins))
            configuration = step.Apply(configuration);
        var votes = ZookeeperPlanner.Sizes(configuration, reported);
        await log.InfoAsync(urn, EffectKind.Data, $"{inputs.Where}: {string.Join(", then ", reported)}; votes {votes}");
    }

    private EnsembleAccess Access(IKubeClient client, string? password, TimeSpan timeout) => new(
        new PodConnector(client), password ?? "", timeout, environment.Time);
}
