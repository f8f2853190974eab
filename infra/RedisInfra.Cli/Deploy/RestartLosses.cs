using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using static RedisInfra.Cli.Previews.PlannedStep;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// Finds the keys that are lost by restarts which a DataCheck can't foresee, because a transform or kubectl causes
/// them. The Rollout would refuse such a restart too, but only after the StatefulSet has been updated.
/// </summary>
/// <param name="clusters">Where each observed deployment runs, by the name of its component.</param>
internal sealed class RestartLosses(
    ProviderEnvironment environment, IReadOnlyDictionary<string, KubernetesSettings> clusters)
{
    /// <summary>Adds a refusal for each loss, or an effect if the user has allowed it.</summary>
    public async Task<PreviewReport> AddToAsync(
        PreviewReport report, PreviewDocument preview, CancellationToken cancellationToken)
    {
        var restarting = WorkloadRestart.In(preview)
            .SelectMany(restart => restart.Pods, (restart, pod) => (restart.Deployment, Pod: pod))
            .ToLookup(entry => entry.Deployment, entry => entry.Pod);
        var checks = preview.Steps
            .Where(step => step is { Type: $"{OwnTypePrefix}DataCheck", NewInputs: not null })
            .Where(step => restarting.Contains(step.Deployment) && !HasReportedLoss(step, preview));
        var found = await Concurrently.SelectAsync(
            checks, check => ReviewAsync(check, [.. restarting[check.Deployment]], cancellationToken));
        return report with
        {
            Refusals = [.. report.Refusals, .. found.SelectMany(part => part.Refusals)],
            Effects = [.. report.Effects, .. found.SelectMany(part => part.Effects)],
        };
    }

    private static bool HasReportedLoss(PlannedStep check, PreviewDocument preview) => preview.Messages.Any(
        message => message.Urn == check.Urn && message.Text.Contains(DataErrors.RestartLosesKeys.Code));

    private async Task<PreviewReport> ReviewAsync(
        PlannedStep check, HashSet<string> restarting, CancellationToken cancellationToken)
    {
        // A DataCheck whose inputs are unknown takes all pods for restarting, or reports that it can't check them.
        var change = Text(check.NewInputs, "change");
        if (change is null or Computed)
            return new();
        if (check.NewInputs.At(SpecJson.InputName) is not JsonObject json)
            return Unchecked(check, "the settings of the servers are secret");
        var spec = SpecJson.Read<DataCheckSpec>(json);
        if (spec.HasReplicas)
            return new();

        var report = new PreviewReport();
        await environment.TryAsync(
            Timeouts.Plan,
            async deadline =>
            {
                var client = await environment.OpenKubernetes(clusters[check.Deployment], deadline);
                var objects = await ServerObjects.ReadAsync(client, spec, deadline);
                var pods = objects.Pods.Where(pod => restarting.Contains(pod.Metadata.Name)).ToList();
                var servers = await Concurrently.SelectAsync(pods, async pod => new RunningServer(
                    await PodDeleter.ReadAsync(environment, client, pod, deadline),
                    objects.DurabilityOf(pod) ?? Durability.Volume, Limit: 0, MaxMemory: 0));
                if (DataRules.CheckEmptyRestart(spec.Subject, spec.ToServers(), servers) is { } risk)
                    report = Judge(check, new(spec.AllowDataLoss, change), risk, pods.Select(pod => pod.Metadata.Uid));
            },
            why =>
            {
                report = Unchecked(check, why.Text);
                return Task.CompletedTask;
            },
            cancellationToken);
        return report;
    }

    /// <summary>As in the Rollout, a code only applies to the pods that the DataCheck has recorded.</summary>
    private static PreviewReport Judge(PlannedStep check, Consent given, Risk risk, IEnumerable<string> uids)
    {
        var recorded = (check.NewInputs.At("restarts") as JsonArray ?? []).Select(uid => $"{uid}");
        var isCovered = given.AllowsOnce(DataErrors.RestartLosesKeys) && !uids.Except(recorded).Any();
        var consent = isCovered ? given : UndeclaredRestart.ConsentAfter(given);
        if (consent.Refusal(risk) is not { } refusal)
            return new() { Effects = [new(EffectKind.DataLoss, check.Deployment, DataCheckResource.Describe(risk))] };

        refusal = refusal with
        {
            Cause = $"A transform changes the pod template, or kubectl has changed it. {refusal.Cause}",
            Remedy = $"If the update removes what kubectl has added, declare that to keep it. {refusal.Remedy}",
        };
        return new() { Refusals = [$"error: {refusal}"] };
    }

    private static PreviewReport Unchecked(PlannedStep check, string why)
    {
        var text = $"whether the restart loses keys wasn't checked: {why}";
        return new() { Effects = [new(EffectKind.Unknown, check.Deployment, text)] };
    }
}
