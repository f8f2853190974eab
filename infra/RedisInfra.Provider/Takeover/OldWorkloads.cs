using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Takeover;

/// <summary>Stops and starts the workloads of a source. <see cref="StopPatches"/> has the changes themselves.</summary>
internal sealed class OldWorkloads(IKubeClient client, string @namespace, TimeProvider time)
{
    /// <summary>The preStop hooks of charts often wait for a failover until their grace period ends.</summary>
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Sends the changes as dry runs, which RBAC and admission policies judge like real ones.</summary>
    public async Task CheckAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        var dryRun = new ApplyOptions { DryRun = true };
        await HoldAsync(workload, dryRun, cancellationToken);
        foreach (var pod in await ReadPodsAsync(workload, cancellationToken))
        {
            // An empty patch still checks the permission to label a pod that keeps running.
            var patch = workload.KeepsRunning ? [] : StopPatches.StopPod(pod);
            await PatchAsync(Kinds.Pod, pod, patch, dryRun, cancellationToken);
        }
    }

    /// <summary>Keeps the workload from starting or replacing pods. Its containers keep running.</summary>
    public async Task GateAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        await HoldAsync(workload, new(), cancellationToken);
        if (await ReadRevisionAsync(workload, cancellationToken) is not { } revision)
            return;

        foreach (var pod in await ReadPodsAsync(workload, cancellationToken))
            await PatchAsync(Kinds.Pod, pod, StopPatches.HoldPod(pod, revision), new(), cancellationToken);
    }

    /// <exception cref="TimeoutException">A container doesn't stop, for example because its node is off.</exception>
    public async Task StopAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        await GateAsync(workload, cancellationToken);
        if (workload.KeepsRunning)
            return;

        foreach (var pod in await ReadPodsAsync(workload, cancellationToken))
            await PatchAsync(Kinds.Pod, pod, StopPatches.StopPod(pod), new(), cancellationToken);
        var wait = new Wait("its containers to end", s_stopTimeout, s_pollInterval, time);
        await wait.UntilAsync(AreAllDownAsync, cancellationToken);

        async Task<bool> AreAllDownAsync() =>
            (await ReadPodsAsync(workload, cancellationToken)).All(pod => Describe(pod).IsDown);
    }

    /// <param name="except">The names of the pods that stay stopped.</param>
    public async Task StartAsync(
        OldWorkload workload, IReadOnlyList<string> except, CancellationToken cancellationToken)
    {
        // Helm may have resumed rollouts, which would replace the pods as soon as the template loses its gate.
        foreach (var (kind, owner) in await ReadOwnersAsync(workload, cancellationToken))
            await PatchAsync(kind, owner, StopPatches.Hold(kind, owner, isGated: false), new(), cancellationToken);

        var revision = await ReadRevisionAsync(workload, cancellationToken);
        var pods = await ReadPodsAsync(workload, cancellationToken);
        foreach (var pod in pods.ExceptBy(except, pod => pod.Name()))
            await PatchAsync(Kinds.Pod, pod, StopPatches.StartPod(pod, revision), new(), cancellationToken);
    }

    /// <summary>Starts the remaining pods, lets rollouts resume, and gives the Secrets back to their owner.</summary>
    /// <returns>False if rollouts stay suspended, because a pending rollout would lose the data of the pods.</returns>
    public async Task<bool> ReleaseAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        await StartAsync(workload, except: [], cancellationToken);
        foreach (var secret in await ReadSecretsAsync(workload, cancellationToken))
            await PatchAsync(Kinds.Secret, secret, KeepAnnotations.RemoveFrom(secret), new(), cancellationToken);
        if (workload.Pvcs.Count == 0 && await HasOutdatedPodsAsync(workload, cancellationToken))
            return false;

        foreach (var (kind, owner) in await ReadOwnersAsync(workload, cancellationToken))
            await PatchAsync(kind, owner, StopPatches.ResumeRollouts(owner), new(), cancellationToken);
        return true;
    }

    public async Task<IReadOnlyList<(string Kind, string Name)>> FindExistingAsync(
        IEnumerable<(string Kind, string Name)> objects, CancellationToken cancellationToken)
    {
        List<(string, string)> existing = [];
        foreach (var (kind, name) in objects)
        {
            var found = await GetAsync(kind, name, cancellationToken);
            if (found is not null && found.Metadata().DeletionTimestamp is null)
                existing.Add((kind, name));
        }

        return existing;
    }

    private static PodInfo Describe(JsonObject pod) => SourceNamespace.ReadPod(pod.As<V1Pod>());

    /// <summary>Keeps the workload from starting pods, and its Secrets from being deleted.</summary>
    private async Task HoldAsync(OldWorkload workload, ApplyOptions options, CancellationToken cancellationToken)
    {
        // Applications and the stack may need these Secrets after the release has dropped Redis.
        foreach (var secret in await ReadSecretsAsync(workload, cancellationToken))
            await PatchAsync(Kinds.Secret, secret, KeepAnnotations.AddTo(secret), options, cancellationToken);
        foreach (var (kind, owner) in await ReadOwnersAsync(workload, cancellationToken))
            await PatchAsync(kind, owner, StopPatches.Hold(kind, owner, isGated: true), options, cancellationToken);
    }

    private async Task<List<JsonObject>> ReadSecretsAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        var secrets = await Concurrently.SelectAsync(
            workload.Secrets, name => GetAsync(Kinds.Secret, name, cancellationToken));
        return [.. secrets.OfType<JsonObject>()];
    }

    private async Task<bool> HasOutdatedPodsAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        var pods = (await ReadPodsAsync(workload, cancellationToken)).Select(pod => pod.As<V1Pod>()).ToList();
        if (await ReadObservedSetAsync(workload, cancellationToken) is { } statefulSet)
            return pods.Any(pod => StuckPods.HasOtherRevision(pod, statefulSet));
        if (await ReadOwnersAsync(workload, cancellationToken) is not [var (_, deployment), .. var sets])
            return false;

        var active = sets.Select(set => set.Owner).Where(set => pods.Any(pod => pod.HasOwner(set.Uid()!)));
        return active.Any(set => !JsonNode.DeepEquals(TemplateOf(set), TemplateOf(deployment)));

        static JsonNode TemplateOf(JsonObject owner)
        {
            var template = owner["spec"]!["template"]!.DeepClone();
            template["metadata"]?["labels"]?.AsObject().Remove(PodWorkload.TemplateHashLabel);
            return template;
        }
    }

    /// <summary>The objects that create the workload's pods. A Deployment comes before its ReplicaSets.</summary>
    private async Task<List<(string Kind, JsonObject Owner)>> ReadOwnersAsync(
        OldWorkload workload, CancellationToken cancellationToken)
    {
        var top = await GetAsync(workload.Kind, workload.Name, cancellationToken);
        if (top is null || workload.Kind == Kinds.Pod)
            return [];
        if (workload.Kind == Kinds.StatefulSet)
            return [(workload.Kind, top)];

        var sets = await client.ListAsync("apps/v1", Kinds.ReplicaSet, @namespace, null, cancellationToken);
        var owned = sets.Items.Where(set => set.As<V1ReplicaSet>().HasOwner(top.Uid()!));
        return [(workload.Kind, top), .. owned.Select(set => (Kinds.ReplicaSet, set))];
    }

    private async Task<List<JsonObject>> ReadPodsAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync("v1", Kinds.Pod, @namespace, null, cancellationToken);
        return [.. pods.Items.Where(pod => workload.Has(Describe(pod)))];
    }

    /// <summary>The revision of a StatefulSet's current template; null for other workloads.</summary>
    private async Task<string?> ReadRevisionAsync(OldWorkload workload, CancellationToken cancellationToken) =>
        (await ReadObservedSetAsync(workload, cancellationToken))?.Status.UpdateRevision;

    /// <summary>Reads a StatefulSet once its status describes its current template; null for other workloads.</summary>
    private async Task<V1StatefulSet?> ReadObservedSetAsync(OldWorkload workload, CancellationToken cancellationToken)
    {
        if (workload.Kind != Kinds.StatefulSet)
            return null;

        var wait = new Wait("Kubernetes to notice the changed template", s_stopTimeout, s_pollInterval, time);
        while (true)
        {
            var set = await client.GetAsync<V1StatefulSet>(@namespace, workload.Name, cancellationToken);
            if (set is null || ReadinessRules.IsObserved(set))
                return set;
            await wait.PauseAsync(cancellationToken);
        }
    }

    private Task<JsonObject?> GetAsync(string kind, string name, CancellationToken cancellationToken) =>
        client.GetAsync(Kinds.ApiVersionOf(kind), kind, @namespace, name, cancellationToken);

    private Task PatchAsync(
        string kind, JsonObject found, JsonObject patch, ApplyOptions options, CancellationToken cancellationToken) =>
        client.PatchIfExistsAsync(kind, @namespace, found.Name(), patch, options, cancellationToken);
}
