using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Changes;

/// <summary>
/// Asks the cluster and the servers about the pods that a change restarts. Which pods these are is read from the
/// cluster too, so it is also right after an interrupted update or a lost state.
/// </summary>
internal sealed class RestartReview(
    ProviderEnvironment environment, DataCheckInputs inputs, DataCheckInputs? old, IKubernetesObjects objects,
    IKubernetesPods pods) : IAsyncDisposable
{
    private List<JsonObject> _restarting = [];
    private List<RunningServer> _servers = [];

    /// <summary>What couldn't be checked.</summary>
    public List<Unchecked> Gaps { get; } = [];

    private string Namespace => inputs.Kubernetes.Namespace;

    public static async Task<RestartReview> OpenAsync(
        ProviderEnvironment environment, DataCheckInputs inputs, DataCheckInputs? old,
        CancellationToken cancellationToken) => new(
        environment, inputs, old, await environment.OpenObjects(inputs.Kubernetes, cancellationToken),
        await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken));

    public async ValueTask DisposeAsync()
    {
        await objects.DisposeAsync();
        await pods.DisposeAsync();
    }

    /// <summary>The reasons to refuse the change that can be found without creating anything.</summary>
    public async Task<IReadOnlyList<Risk>> LookAsync(CancellationToken cancellationToken)
    {
        var all = await objects.ListAsync("v1", "Pod", inputs.Pods, cancellationToken);
        var workloads = await objects.ListAsync("apps/v1", inputs.Kind, inputs.Pods, cancellationToken);
        _restarting = [.. all.Where(pod => Restarts(pod, WorkloadOf(pod)))];
        if (_restarting.Count == 0)
            return [];

        _servers = [];
        foreach (var some in all.Chunk(PodDeleter.MaxAtOnce))
            _servers.AddRange(await Task.WhenAll(some.Select(AskAsync)));
        Gaps.AddRange(Unchecked.Of("the data", DataRules.Unasked(_servers)));
        Risk?[] risks =
        [
            .. DataRules.Of(inputs.Subject, inputs.Servers, _servers), await DryRunAsync(cancellationToken),
            await WithAllAsync(
                "ResourceQuota", quotas => PodRules.Quota(inputs.Subject, inputs.Pod, _restarting, quotas)),
            !_restarting.Any(pod => PodRules.NeedsOtherNode(inputs.Pod, pod)) ? null
                : await WithAllAsync("Node", nodes => PodRules.Nodes(inputs.Subject, inputs.Pod, nodes)),
        ];
        return [.. risks.OfType<Risk>()];

        JsonObject? WorkloadOf(JsonObject pod) => workloads.FirstOrDefault(workload => Owns(workload.Name(), pod));

        async Task<RunningServer> AskAsync(JsonObject pod) => new(
            await PodDeleter.ReadAsync(environment, pods, pod, cancellationToken),
            DurabilityAnnotation.Parse(Annotation(WorkloadOf(pod), DurabilityAnnotation.Key)) ?? Durability.Volume,
            (long)DeclaredPod.Amount(pod["spec"], "limits", "memory"), old?.Servers.MaxMemory ?? 0)
        { Restarts = _restarting.Contains(pod) };

        async Task<Risk?> WithAllAsync(string kind, Func<IReadOnlyList<JsonObject>, Risk?> check)
        {
            try
            {
                return check(await objects.ListAsync("v1", kind, null, cancellationToken));
            }
            catch (KubeException exception) when (exception.IsForbidden)
            {
                Gaps.Add(new Unchecked($"the room for the new pods in each {kind}", exception.Message));
                return null;
            }
        }
    }

    /// <summary>
    /// After <see cref="LookAsync"/>: whether a server is started on trial first. It is when servers stop for an image
    /// that never ran here, or for other modules; and when the only copy stops for another redis.conf.
    /// </summary>
    public bool NeedsTrial => _restarting.Any(PodDiagnosis.IsReady) && (HasNewImage || HasOtherModules
        || (inputs is { Pod.IsRedis: true, Servers.HasReplicas: false } && _restarting.Any(HasOtherFiles)));

    /// <summary>After <see cref="LookAsync"/>: what only a trial can tell; null for nothing.</summary>
    public string? Open => !NeedsTrial || !inputs.Pod.IsRedis ? null
        : HasNewImage && inputs.Servers.Version is null ? "whether the new image can read the data, because its name "
            + "doesn't tell its version"
        : old?.Modules.Except(inputs.Modules).Any() is true ? "whether the data needs a module that is removed" : null;

    private bool HasNewImage => !_restarting.Any(
        pod => PodDiagnosis.IsReady(pod) && DeclaredPod.ImageOf(pod["spec"]) == DeclaredPod.ImageOf(inputs.Pod.Spec));

    private bool HasOtherModules => old is not null && !old.Modules.SequenceEqual(inputs.Modules);

    /// <summary>Starts a server without data, and compares the data with what that server really is.</summary>
    public async Task<IReadOnlyList<Risk>> TryAsync(IProgress<string> progress, CancellationToken cancellationToken)
    {
        var (found, failure) = await new TrialPod(environment, objects, pods).RunAsync(
            inputs.Pod.AsTrial(Namespace, NameFor("trial")), inputs.Pod.IsRedis, progress, cancellationToken);
        if (failure is not null)
        {
            return
            [
                new(RiskKind.Doubt, new(
                    "RI4813", inputs.Subject, "a server with the new image and settings was started on trial",
                    $"that failed: {failure.TrimEnd('.')}", "Correct the cause, or take the change back")),
            ];
        }

        return found is null ? [] : DataRules.Of(
            inputs.Subject, inputs.Servers with { Version = found.Version, Modules = found.Modules }, _servers);
    }

    /// <summary>After <see cref="LookAsync"/>: makes the files fit for the restart, one server after another.</summary>
    public async Task PrepareAsync(CancellationToken cancellationToken)
    {
        foreach (var pod in DataRules.MustRewrite(inputs.Servers, _servers))
            await new LogRewrite(environment.Time, pods, pod).RunAsync(cancellationToken);
    }

    private async Task<Risk?> DryRunAsync(CancellationToken cancellationToken)
    {
        try
        {
            await objects.TryAsync(inputs.Pod.AsPod(Namespace, NameFor("dry-run")), cancellationToken);
            return null;
        }
        catch (KubeException exception) when (exception.Status == 0 || exception.IsMissingRight)
        {
            Gaps.Add(new Unchecked("whether Kubernetes accepts the new pods", exception.Message));
            return null;
        }
        catch (KubeException exception)
        {
            return PodRules.Refused(inputs.Subject, exception);
        }
    }

    private string NameFor(string purpose) =>
        $"{inputs.Digests?.Keys.Min(StringComparer.Ordinal) ?? inputs.Kubernetes.Deployment}-{purpose}";

    /// <summary>Pods of workloads that aren't declared any more are removed, and don't restart.</summary>
    private bool Restarts(JsonObject pod, JsonObject? workload) => inputs.Digests is not { } digests
        || digests.Any(declared => Owns(declared.Key, pod)
            && (workload is null || Annotation(workload, TemplateAnnotation.Key) != declared.Value
                || (StuckPods.SetOf(pod) is not null && StuckPods.IsOutdated(pod, workload))));

    private bool HasOtherFiles(JsonObject pod) =>
        Annotation(pod, TemplateAnnotation.FilesKey) != (string?)inputs.Pod.Annotations[TemplateAnnotation.FilesKey];

    private static bool Owns(string workload, JsonObject pod) =>
        pod.Name().StartsWith($"{workload}-", StringComparison.Ordinal);

    private static string? Annotation(JsonObject? value, string key) =>
        (string?)value?["metadata"]?["annotations"]?[key];
}
