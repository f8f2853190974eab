using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>The common part of an ensemble's Drain and Topology: previews and changes votes.</summary>
internal sealed class ZookeeperWork(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>The time that a step may wait for a server that starts.</summary>
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(3);

    /// <param name="change">The declared change.</param>
    /// <param name="password">The password that the pods were started with.</param>
    /// <param name="joins">Whether servers also get votes, instead of only losing them.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task RunAsync(
        Change<ZookeeperInputs> change, string? password, bool joins, CancellationToken cancellationToken)
    {
        var (urn, inputs) = (change.Urn, change.Inputs);
        using var any = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        await using var pods = await environment.OpenKubernetes(inputs.RequireKubernetes(), any.Token);
        var resizer = new EnsembleResizer(Access(pods, password, Timeouts.Make), inputs.Where);
        var done = await resizer.RunAsync(
            inputs.Spec.Servers, joins, s_limit, step => log.Progress(urn, step), any.Token);
        if (done.Count > 0)
            await log.InfoAsync(urn, $"{inputs.Where}: {string.Join(", ", done)}: done");
    }

    /// <summary>Reports what would be done.</summary>
    public Task PreviewAsync(Change<ZookeeperInputs> change, bool joins, CancellationToken cancellationToken)
    {
        var (urn, inputs, old) = (change.Urn, change.Inputs, change.Old!);
        Task Unknown(string why) => log.UncheckedAsync(urn, new Unchecked("the votes", why));

        return environment.TryAsync(
            Timeouts.Plan,
            async token =>
            {
                await using var pods = await environment.OpenKubernetes(inputs.RequireKubernetes(), token);
                var access = Access(pods, old.Access.Password, Timeouts.Preview);
                var view = await new EnsembleResizer(access, inputs.Where).LookAsync(inputs.Spec.Servers, token);
                if (view.Split is { } split)
                    await log.WarnAsync(urn, EffectKind.Data, split.ToString());
                else if (view.Configuration is { } now)
                    await TellAsync(urn, inputs, now, view, joins);
                else
                    await Unknown("no server reports who votes");
            },
            Unknown, cancellationToken);
    }

    /// <summary>Checks whether exactly the declared servers vote.</summary>
    public async IAsyncEnumerable<Drift> WatchAsync(
        ZookeeperInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var pods = await environment.OpenKubernetes(inputs.RequireKubernetes(), cancellationToken);
        var resizer = new EnsembleResizer(
            Access(pods, inputs.Access.Password, Timeouts.Preview), inputs.Where);
        while (true)
        {
            var view = await resizer.LookAsync(inputs.Spec.Servers, cancellationToken);
            var silent = inputs.Spec.Servers.Where(server => view.Roles[server.Id] == ZookeeperRole.None).ToList();
            if (silent.Count > 0)
            {
                yield return Drift.Unknown(Unchecked.Create(
                    "the state", silent.Select(server => (server.Pod, "no answer, or no leader"))));
            }
            else if (view is not { Configuration: { } now, Split: null })
            {
                // If that lasts, up runs, and reports it.
                yield return Drift.Unsettled;
            }
            else
            {
                yield return ZookeeperPlanner.Plan(inputs.Where, now, view.Roles, inputs.Spec.Servers) switch
                {
                    ZookeeperPlan.Refused refused => Drift.Stuck(refused.Findings),
                    ZookeeperPlan.Balanced => Drift.None,
                    _ => Drift.Work,
                };
            }
        }
    }

    private async Task TellAsync(
        Urn urn, ZookeeperInputs inputs, ZookeeperConfiguration now, EnsembleView view, bool joins)
    {
        if (ZookeeperPlanner.Plan(inputs.Where, now, view.Roles, inputs.Spec.Servers) is ZookeeperPlan.Refused refused)
        {
            foreach (var finding in refused.Findings)
                await log.WarnAsync(urn, EffectKind.Data, finding.ToString());
            return;
        }

        var all = ZookeeperPlanner.Steps(now, inputs.Spec.Servers);
        var mine = all.Where(step => step is ZookeeperStep.Join == joins).ToList();
        if (mine.Count == 0)
            return;
        foreach (var step in all.Where(step => step is ZookeeperStep.Leave && joins))
            now = step.Apply(now);
        await log.InfoAsync(
            urn, EffectKind.Data,
            $"{inputs.Where}: {string.Join(", then ", mine)}; votes {ZookeeperPlanner.Sizes(now, mine)}");
    }

    private EnsembleAccess Access(IKubernetesPods pods, string? password, TimeSpan timeout) => new(
        new PodConnector(pods), password ?? "", timeout, environment.Time);
}
