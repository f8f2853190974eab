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

    public Task<bool> DeleteAsync(ObjectRef target, string propagation, CancellationToken cancellationToken) =>
        AskAsync(() => client.DeleteAsync(
            target.ApiVersion, target.Kind, target.Namespace, target.Name,
            new DeleteOptions { PropagationPolicy = propagation }, cancellationToken));

    public async Task<WaitResult> WaitUntilLiveAsync(
        JsonObject applied, TimeSpan? timeout, Action<string> progress, CancellationToken cancellationToken)
    {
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
