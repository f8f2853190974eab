using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Placement;

/// <summary>Finds the pods that are absent because of their nodes, before a step and while the step runs.</summary>
/// <param name="settings">The cluster; null if the servers aren't on Kubernetes.</param>
/// <param name="where">The subject of the step, for messages.</param>
internal sealed class NodeGuard(ProviderEnvironment environment, KubernetesSettings? settings, string where)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(5);

    /// <summary>The label selector of the pods; by default it matches the pods of all deployments.</summary>
    public string Selector { get; init; } = CommonLabels.OwnSelector;

    public static NodeGuard For<TSpec>(ProviderEnvironment environment, TopologyInputs<TSpec> inputs)
        where TSpec : ITopologySpec<TSpec> => new(environment, inputs.Kubernetes, inputs.Where);

    /// <summary>
    /// The absent pods. Without an answer there are none: the step then needs every pod, and reports the failure of the
    /// API server by itself.
    /// </summary>
    public async Task<IReadOnlyList<AbsentPod>> FindAsync(CancellationToken cancellationToken)
    {
        if (settings is not { } kubernetes)
            return [];

        var absent = await environment.AskAsync(
            kubernetes, Timeouts.Read, (client, deadline) => client.FindAbsentPodsAsync(Selector, deadline),
            cancellationToken);
        return absent ?? [];
    }

    /// <exception cref="DiagnosticException">Pods are added or removed, and that needs an absent pod.</exception>
    public static async Task RefuseResizeAsync<TSpec>(
        ProviderEnvironment environment, Change<TopologyInputs<TSpec>> change, CancellationToken cancellationToken)
        where TSpec : ITopologySpec<TSpec>
    {
        var declared = change.Inputs.Spec.AllPods.ToHashSet();
        var before = change.OldInputs?.Spec.AllPods.ToHashSet() ?? declared;
        if (before.SetEquals(declared))
            return;

        var absent = await For(environment, change.Inputs).FindAsync(cancellationToken);
        if (absent.NeededToResize(before, declared) is [_, ..] needed)
        {
            throw new DiagnosticException(needed.Refusal(
                change.Inputs.Where, "The change adds or removes pods, and can't finish without these pods."));
        }
    }

    /// <summary>Runs work that may be interrupted, and interrupts the work when a needed pod becomes absent.</summary>
    /// <param name="describeState">Returns sentences that say what was done and what is left.</param>
    /// <exception cref="DiagnosticException">A needed pod has become absent.</exception>
    public async Task GuardAsync(
        Func<AbsentPod, bool> isNeeded, Func<CancellationToken, Task> work, Func<string> describeState,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = WatchAsync(isNeeded, stop);
        try
        {
            await work(stop.Token);
        }
        catch (Exception exception) when (stop.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            var lost = await watching;
            var stopped = lost.Stop(where, describeState());
            throw new DiagnosticException([stopped, .. FailureReason.From(exception).Findings]);
        }
        finally
        {
            await stop.CancelAsync();
            await watching;
        }
    }

    /// <returns>The pods because of which the work was stopped; empty if the work has ended by itself.</returns>
    private async Task<IReadOnlyList<AbsentPod>> WatchAsync(
        Func<AbsentPod, bool> isNeeded, CancellationTokenSource stop)
    {
        var wait = new Wait("the step to end", TimeSpan.MaxValue, s_pollInterval, environment.Time);
        try
        {
            while (true)
            {
                await wait.PauseAsync(stop.Token);
                // A drain that begins during the work may end soon, so the work decides how long it waits.
                var absent = await FindAsync(stop.Token);
                var lost = absent.Where(pod => isNeeded(pod) && !pod.AwaitsUncordon).Confirmed();
                if (lost.Count > 0)
                {
                    await stop.CancelAsync();
                    return lost;
                }
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The work has ended, or the pods can't be watched. The work has time limits of its own.
            return [];
        }
    }
}
