using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Asks the cluster and the servers about the pods that a change restarts. Which pods these are is read from the
/// cluster too, so it is also right after an interrupted update or a lost state.
/// </summary>
internal sealed class RestartPreparation(ProviderEnvironment environment, DeclaredChange inputs, IKubeClient client)
{
    private string Namespace => inputs.Kubernetes.Namespace;

    /// <summary>The review of the servers' data folders; null if no folder outlives its pod.</summary>
    public FolderAssigner? Folders =>
        FolderAssigner.SecretOf(inputs) is null ? null : new FolderAssigner(environment, inputs, client);

    /// <summary>The review of a stop or a start.</summary>
    public StopPreparation Stop => new(environment, inputs, client);

    /// <summary>Finds the pods that restart, and the risks of restarting them. Creates nothing.</summary>
    public async Task<Restart> ObserveAsync(
        ServerObjects objects, DeclaredChange? old, CancellationToken cancellationToken)
    {
        var restart = await ObserveDataAsync(objects, old, cancellationToken);
        var restarting = restart.Pods;
        if (restarting.Count == 0 && restart.Growing.Count == 0)
            return restart;

        restart = await DryRunAsync(restart, cancellationToken);
        List<Risk?> risks = [.. restart.Risks];
        // If no runAsUser is declared before or after the change, the cluster chooses the same user again.
        var declaresUser = (inputs.Pod.User ?? old?.Pod.User) is not null;
        if (declaresUser && inputs.Spec.Volumes.Any(volume => !volume.IsEphemeral))
            risks.Add(PodCapacityRules.OtherUser(inputs.Spec, inputs.Pod, restarting));
        if (await client.ListIfAllowedAsync<V1ResourceQuota>(null, cancellationToken) is { } quotas)
            risks.Add(PodCapacityRules.Quota(inputs.Subject, inputs.Pod, [.. restarting, .. restart.Growing], quotas));
        var needsOtherNodes = restarting.Any(pod => PodCapacityRules.NeedsOtherNode(inputs.Pod, pod));
        var needsNodes = needsOtherNodes || restart.Growing.Count > 0;
        if (needsNodes && await client.ListIfAllowedAsync<V1Node>(null, cancellationToken) is { } nodes)
        {
            risks.Add(PodCapacityRules.TooSmallNode(inputs.Subject, inputs.Pod, restart.Growing, nodes));
            if (needsOtherNodes)
                restart = restart with { MissingNode = PodCapacityRules.MissingNode(inputs.Pod, nodes) };
        }

        return restart with { Risks = [.. risks.OfType<Risk>()] };
    }

    /// <summary>The part of <see cref="ObserveAsync"/> that is about the servers' data and volumes.</summary>
    public async Task<Restart> ObserveDataAsync(
        ServerObjects objects, DeclaredChange? old, CancellationToken cancellationToken)
    {
        var forecast = inputs.Digests is null
            ? null
            : new RestartForecast(inputs.Digests, inputs.Pod, old?.Pod, objects.Revisions);
        var byForecast = objects.Pods.ToLookup(pod => ForecastOf(pod, objects.WorkloadOf(pod), forecast));
        var growing = await WithoutObstaclesAsync([.. byForecast[Forecast.Grows]], cancellationToken);
        var restarting = objects.Pods.Except(byForecast[Forecast.Stays]).Except(growing).ToList();
        var withoutRestart = new Restart(inputs, old, []) { OtherPods = objects.Pods, Growing = growing };
        if (restarting.Count == 0 && !withoutRestart.LowersMaxMemory)
            return withoutRestart;

        var last = (old ?? inputs).Pod;
        var moving = restarting.Where(pod => TemplateEdits.MovesFiles(pod, inputs.Pod, last, objects.WorkloadOf(pod)))
            .ToList();
        var undecided = byForecast[Forecast.Undecided].Except(moving).ToList();
        var servers = await Concurrently.SelectAsync(objects.Pods, QueryAsync);
        var now = environment.Time.GetUtcNow() + client.ClockOffset;
        var mayBeRepair = restarting.Any(pod => PodDiagnosis.IsCrashing(pod, now));
        var beginsRestart = objects.Workloads.Any(HasOtherTemplate) || restarting.Any(IsReverted);
        if (beginsRestart && !mayBeRepair)
        {
            // The servers were asked first, because a stalled tunnel shows a dead node before Kubernetes reports it.
            var absent = await client.FindAbsentPodsAsync(inputs.Spec.Pods, cancellationToken);
            if (absent.Count > 0)
            {
                var refusal = absent.Refusal(inputs.Subject, RolloutWork.NeedsAllPods);
                return new(inputs, old, restarting) { Risks = [new Risk(RiskKind.Outage, refusal)] };
            }
        }

        var volumeRisks = await VolumeFaults.FindRisksAsync(client, inputs.Subject, restarting, cancellationToken);
        return new(inputs, old, restarting)
        {
            OtherPods = [.. objects.Pods.Except(restarting)],
            Growing = growing,
            Undecided = undecided,
            Servers = servers,
            Reverted = [.. restarting.Where(IsReverted).Select(pod => pod.Name())],
            Risks = [.. volumeRisks, .. DataRules.FindRisks(inputs.Subject, inputs.Servers, servers)],
        };

        bool IsReverted(V1Pod pod) => moving.Contains(pod)
            || (objects.WorkloadOf(pod) is { } workload && forecast?.RestartsOnRevert(pod, workload) is true);

        async Task<RunningServer> QueryAsync(V1Pod pod)
        {
            var data = await PodDeleter.ReadAsync(environment, client, pod, cancellationToken);
            var durability = objects.DurabilityOf(pod);
            var expectsVolume = inputs.Servers.IsOnVolume && (durability is null or Durability.Volume);
            var leavesFilesBehind = data.IsEphemeral ? expectsVolume : moving.Contains(pod);
            if (leavesFilesBehind)
                data = data.WithFilesLeftBehind();
            var memoryLimit = (long)PodResources.MemoryLimit(pod.Spec);
            return new(data, durability ?? Durability.Volume, memoryLimit, old?.Servers.MaxMemory ?? 0)
            {
                Restarts = restarting.Contains(pod),
                MayStay = undecided.Contains(pod),
                Folder = PodResources.EphemeralLimit(pod.Spec),
            };
        }
    }

    /// <summary>
    /// Starts a test pod without data, and checks the existing data against the version and the modules that the test
    /// server reports.
    /// </summary>
    public async Task<Restart> TryAsync(
        Restart restart, Action<string> report, CancellationToken cancellationToken)
    {
        var pod = inputs.Pod.AsTestPod(Namespace, NameFor("trial"), isFullSize: restart.MissingNode is not null);
        var (summary, failure) = await new TestPod(environment, inputs.Kubernetes, client, inputs.StartTimeout)
            .RunAsync(pod, inputs.Pod.IsRedis, report, cancellationToken);
        if (failure is not null)
        {
            // No server could start without its image, so there is nothing to consent to.
            var kind = failure.IsImageRefused ? RiskKind.Outage : RiskKind.Doubt;
            Risk failed = new(kind, DataErrors.TestPodFailed.At(
                inputs.Subject,
                $"A test pod with the new image, agent and settings has failed: {failure.Reason.TrimEnd('.')}.",
                remedy: "Correct the cause, or roll back the change. If the change also has new passwords, the servers "
                    + "have them already, and the binding Secrets get them when up succeeds."));
            return restart with { Risks = [failed] };
        }

        var real = summary is null
            ? inputs.Servers
            : inputs.Servers with { Version = summary.Version, Modules = summary.Modules };
        return restart with
        {
            Inputs = inputs with { Servers = real },
            Risks = DataRules.FindRisks(inputs.Subject, real, restart.Servers),
        };
    }

    /// <summary>Rewrites the AOF of each server that needs it before the restart, one server after another.</summary>
    public async Task PrepareAsync(Restart restart, CancellationToken cancellationToken)
    {
        foreach (var name in DataRules.MustRewrite(restart.Inputs.Servers, restart.Servers))
        {
            var pod = await client.GetAsync<V1Pod>(Namespace, name, cancellationToken)
                ?? throw new IOException($"{name} is being replaced. Run up again when it is ready");
            await new AofRewrite(environment.Time, client, pod).RunAsync(cancellationToken);
        }
    }

    /// <summary>Lowers the maxmemory of the servers that keep running. A pod that starts gets it by itself.</summary>
    public async Task LowerMaxMemoryAsync(Restart restart, CancellationToken cancellationToken)
    {
        foreach (var pod in restart.OtherPods.Where(pod => !pod.IsTerminating()))
        {
            var call = new AgentCall.LowerMaxMemory(inputs.Servers.MaxMemory);
            var reply = await environment.CallAsync(client, pod, call, cancellationToken);
            // A broken pod doesn't hold the change up. It keeps its higher maxmemory until it is replaced.
            if (reply.Outcome is not (AgentOutcome.Done or AgentOutcome.NoServer) && !PodAgent.IsDown(pod))
                throw new IOException($"{pod.Name()} hasn't lowered its maxmemory: {reply.Message}. Run up again");
        }
    }

    private async Task<List<V1Pod>> WithoutObstaclesAsync(List<V1Pod> growing, CancellationToken cancellationToken)
    {
        if (growing.Count == 0)
            return growing;
        var isPermitted = await ResizeSupport.IsPermittedAsync(client, cancellationToken);
        var support = new ResizeSupport(isPermitted, environment.Time.GetUtcNow() + client.ClockOffset);
        return growing.FindAll(pod => support.ObstacleFor(pod) is null);
    }

    private async Task<Restart> DryRunAsync(Restart restart, CancellationToken cancellationToken)
    {
        try
        {
            await client.DryRunAsync(inputs.Pod.AsPod(Namespace, NameFor("dry-run")), cancellationToken);
            return restart;
        }
        catch (KubeException exception) when (exception.IsUnavailable || exception.IsMissingPermission)
        {
            return restart with { DryRunFailure = FailureReason.From(exception) };
        }
        catch (KubeException exception)
        {
            var risk = PodCapacityRules.Refused(inputs.Subject, exception);
            return risk is null ? restart : restart with { Risks = [.. restart.Risks, risk] };
        }
    }

    /// <summary>False after an interrupted restart, whose rest the Rollout postpones while pods are absent.</summary>
    private bool HasOtherTemplate(JsonObject workload) =>
        inputs.Digests?.GetValueOrDefault(workload.Name()) is { } declared
        && declared != Annotation(workload, TemplateAnnotation.Key);

    private string NameFor(string purpose) =>
        $"{inputs.Digests?.Keys.Min(StringComparer.Ordinal) ?? inputs.Kubernetes.Deployment}-{purpose}";

    /// <summary>Pods of workloads that aren't declared any more are removed, and don't restart.</summary>
    private static Forecast ForecastOf(V1Pod pod, JsonObject? workload, RestartForecast? forecast)
    {
        if (forecast is null)
            return Forecast.Restarts;
        if (!forecast.Digests.Keys.Any(pod.IsNamedAfter))
            return Forecast.Stays;
        return workload is null ? forecast.ForOrphan(pod) : forecast.For(pod, workload);
    }

    private static string? Annotation(JsonObject? workload, string key) => workload?.Metadata().Annotations.Find(key);
}
