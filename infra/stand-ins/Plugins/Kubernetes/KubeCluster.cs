using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>A real cluster.</summary>
internal sealed class KubeCluster(KubeClient client, TimeProvider time) : ICluster
{
    public async Task<ObjectRef?> LocateAsync(ObjectRef target, CancellationToken cancellationToken) =>
        await AskAsync(() => client.FindResourceAsync(target.ApiVersion, target.Kind, cancellationToken)) is { } kind
            ? target with { Namespace = kind.IsNamespaced ? target.Namespace ?? "default" : null } : null;

    public Task<JsonObject?> GetAsync(ObjectRef target, CancellationToken cancellationToken) => AskAsync(() =>
        client.GetAsync(target.ApiVersion, target.Kind, target.Namespace, target.Name, cancellationToken));

    public Task<JsonObject> ApplyAsync(
        ApplyRequest request, Action<string> warned, CancellationToken cancellationToken)
    {
        var options = new ApplyOptions
        {
            FieldManager = request.FieldManager,
            Force = request.Force,
            DryRun = request.DryRun,
            Warned = warned,
        };
        return AskAsync(() => client.ApplyAsync(request.Object, options, cancellationToken));
    }

    public Task MergePatchAsync(ObjectRef target, JsonObject patch, CancellationToken cancellationToken) =>
        AskAsync(() => client.PatchAsync(
            target.ApiVersion, target.Kind, target.Namespace, target.Name, patch, null, cancellationToken));

    public async Task<bool> DeleteAsync(ObjectRef target, string propagation, CancellationToken cancellationToken)
    {
        await RequireListsAsync(target.Namespace, [(target.ApiVersion, target.Kind)], cancellationToken);
        return await AskAsync(() => client.DeleteAsync(
            target.ApiVersion, target.Kind, target.Namespace, target.Name,
            new DeleteOptions { PropagationPolicy = propagation }, cancellationToken));
    }

    public async Task<WaitResult> WaitUntilLiveAsync(
        JsonObject applied, TimeSpan? timeout, Action<string> progress, CancellationToken cancellationToken)
    {
        await RequireListsAsync(applied.Namespace(), WatchedWith(applied.Kind()), cancellationToken);
        var waiter = new ReadinessWaiter(client, new ReadinessOptions { Timeout = timeout }, time);
        try
        {
            var live = await waiter.WaitAsync(applied, progress, cancellationToken);
            return new(live, []);
        }
        catch (ReadinessException e)
        {
            return new(e.Last, [e.Message]);
        }
    }

    public ValueTask DisposeAsync() => client.DisposeAsync();

    private static (string ApiVersion, string Kind)[] WatchedWith(string kind) => kind switch
    {
        "Deployment" => [("apps/v1", "ReplicaSet"), ("v1", "Pod"), ("v1", "PersistentVolumeClaim")],
        "StatefulSet" => [("v1", "Pod")],
        "Service" => [("v1", "Endpoints")],
        _ => [],
    };

    /// <summary>The official provider hangs if it may not list these kinds. The stand-in fails instead.</summary>
    private async Task RequireListsAsync(
        string? @namespace, (string ApiVersion, string Kind)[] kinds, CancellationToken cancellationToken)
    {
        var nothing = KubeSelector.ByName("none");
        foreach (var (apiVersion, kind) in kinds)
            await AskAsync(() => client.ListAsync(apiVersion, kind, @namespace, nothing, cancellationToken));
    }

    private static async Task<T> AskAsync<T>(Func<Task<T>> request)
    {
        try
        {
            return await request();
        }
        catch (KubeException e)
        {
            throw new ClusterException((int)e.Status, e.Reason, e.Message, e.IsFieldConflict);
        }
    }
}
