using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Storage;

/// <summary>
/// Plans, reports and carries out the growth of PVCs. After a killed run, the next run reads from the PVCs what was
/// already done.
/// </summary>
internal sealed class VolumeGrowth(ProviderEnvironment environment, EngineLog log)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_nodeTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(500);

    public static async Task<ExpansionPlan> PlanAsync(
        IKubeClient client, VolumesSpec inputs, VolumesSpec? old,
        CancellationToken cancellationToken)
    {
        var existing = await client.FindPvcsAsync([.. inputs.Claims.SelectMany(inputs.NamesOf)], cancellationToken);
        var classes = existing.Count > 0
            ? await client.ListIfAllowedAsync<V1StorageClass>(null, cancellationToken) : null;
        return ExpansionPlan.Create(inputs, old, new(existing, classes?.Select(StorageClassFact.From).ToList()));
    }

    /// <summary>Reports what will be done.</summary>
    public async Task ReportAsync(Urn urn, SpecInputs<VolumesSpec> inputs, ExpansionPlan plan)
    {
        foreach (var group in plan.PvcsToGrow.GroupBy(pair => (pair.Pvc.Requested, pair.Size)))
        {
            await log.InfoAsync(
                urn, EffectKind.Data,
                $"{ExpansionPlan.Names(group.Select(pair => pair.Pvc))}: grow from {group.Key.Requested} to "
                + $"{group.Key.Size} while their pods run");
        }

        if (plan.ReplacesStatefulSet)
        {
            await log.InfoAsync(
                urn, $"StatefulSet {SetOf(inputs)} is replaced while its pods keep running: its PVC template can't "
                + "change");
        }

        if (plan.UnboundPvcs.Length > 0)
        {
            await log.WarnAsync(
                urn, EffectKind.Data,
                $"{ExpansionPlan.Names(plan.UnboundPvcs)}: no volume yet, so the size can't be changed; each keeps "
                + "the size that it requests");
        }
    }

    /// <summary>Reports that the PVCs couldn't be read.</summary>
    public Task ReportUncheckedAsync(Urn urn, VolumesSpec inputs, FailureReason why)
    {
        var finding = KubernetesErrors.NotCheckedYet.At(
            inputs.Where, $"RedisInfra couldn't check the existing PVCs: {why.Text}.",
            remedy: "Nothing has to be done, unless you want to change a size.");
        return log.InfoAsync(urn, why.ToMessage(finding));
    }

    public async Task RunAsync(
        Change<SpecInputs<VolumesSpec>> change, IKubeClient client, ExpansionPlan plan,
        CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs.Spec;
        foreach (var (pvc, size) in plan.PvcsToGrow)
        {
            await ActAsync(
                inputs, $"PVC {pvc.Name} couldn't grow to {size}",
                () => client.GrowPvcAsync(pvc.Name, size, cancellationToken));
        }

        await WaitAsync(urn, client, inputs, plan, change.TimeoutOr(s_timeout), cancellationToken);
        if (plan.PvcsToGrow.Length > 0)
            await log.InfoAsync(urn, $"grew {ExpansionPlan.Names(plan.PvcsToGrow.Select(pair => pair.Pvc))}");
        if (plan.ReplacesStatefulSet)
        {
            await ActAsync(
                inputs, $"StatefulSet {SetOf(change.Inputs)} couldn't be replaced while its pods keep running",
                () => client.DeleteKeepingPodsAsync(inputs.Workload, cancellationToken));
        }
    }

    /// <summary>Waits until all volumes have their size.</summary>
    private async Task WaitAsync(
        Urn urn, IKubeClient client, VolumesSpec inputs, ExpansionPlan plan, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var sizes = plan.PvcsToAwait.ToDictionary(pair => pair.Pvc.Name, pair => pair.Size);
        var wait = new Wait("the volumes to grow", timeout, s_pause, environment.Time);
        while (sizes.Count > 0)
        {
            var existing = await client.FindPvcsAsync(sizes.Keys, cancellationToken);
            var left = existing.Where(pvc => !pvc.HasAtLeast(sizes[pvc.Name])).ToList();
            if (left.Count == 0)
                return;
            if (wait.Elapsed > s_nodeTimeout && left.All(pvc => pvc.IsResizePending))
            {
                // Some drivers grow a file system only when it is mounted again.
                await log.WarnAsync(
                    urn, $"{ExpansionPlan.Names(left)}: the volumes have grown, but their file systems only grow when "
                    + $"the pods start again. {DestructiveAdvice.DeletePod("these pods", Evidence.None)}");
                return;
            }
            log.Progress(urn, $"waits for {left.Count} of {sizes.Count} volumes to grow");
            if (!await wait.TryPauseAsync(cancellationToken))
            {
                throw new DiagnosticException(KubernetesErrors.ControllerTimedOut.At(
                    inputs.Where, $"The volumes haven't grown within {timeout.TotalSeconds} s: {Format(left)}.",
                    remedy: "Find the cause with kubectl describe pvc, and correct it. Running up again continues."));
            }
        }
    }

    private static string SetOf(SpecInputs<VolumesSpec> inputs) =>
        $"{inputs.Kubernetes.Namespace}/{inputs.Spec.Workload}";

    private static string Format(List<ObservedPvc> pvcs) => Amounts.List(pvcs.Select(Format));

    private static string Format(ObservedPvc pvc) =>
        pvc.Conditions == "" ? $"{pvc.Name} has {pvc.Capacity}" : $"{pvc.Name} has {pvc.Capacity} ({pvc.Conditions})";

    private static async Task ActAsync(VolumesSpec inputs, string what, Func<Task> act)
    {
        try
        {
            await act();
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(KubernetesErrors.RequestFailed.At(
                inputs.Where, $"{what}: {exception.Message.TrimEnd('.')}."));
        }
    }
}
