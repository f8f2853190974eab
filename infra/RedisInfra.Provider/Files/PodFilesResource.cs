using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>
/// redisinfra:index:PodFiles: files that pods mount, as a ConfigMap whose name depends on its content. Changed files
/// are an update, never a replacement, so no engine deletes a ConfigMap that pods still mount, or one that is declared
/// again after a failed change. A ConfigMap is deleted when no pod and no revision of a workload mounts it.
/// </summary>
internal sealed class PodFilesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.PodFiles, PodFilesInputs>
{
    private static readonly (string ApiVersion, string Kind)[] s_users =
        [("v1", "Pod"), ("apps/v1", "ControllerRevision"), ("apps/v1", "ReplicaSet")];

    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var inputs = Require(OldOf(request.Inputs, request.Outputs));
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        return await objects.GetAsync(inputs.Map, cancellationToken) is null ? new ReadResponse { Id = "" }
            : await base.ReadAsync(request, cancellationToken);
    }

    protected override Task RemoveAsync(Urn urn, PodFilesInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            objects => ActAsync(inputs, "deleted", () => RemoveUnusedAsync(objects, inputs, null, cancellationToken)),
            why => log.WarnAsync(urn, Left(inputs, why, Severity.Warning)),
            cancellationToken);

    protected override async Task RunAsync(Change<PodFilesInputs> change, CancellationToken cancellationToken)
    {
        var (urn, inputs) = (change.Urn, change.Inputs);
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        await ActAsync(
            inputs, "created", () => objects.ApplyAsync(inputs.Map.Marked(urn.ToString()), cancellationToken));
        try
        {
            await RemoveUnusedAsync(objects, inputs, inputs.Name, cancellationToken);
        }
        catch (KubeException exception)
        {
            await log.InfoAsync(urn, Left(inputs, exception.Message, Severity.Info));
        }
    }

    private static string Left(PodFilesInputs inputs, string why, Severity severity) => new Diagnostic(
        "RI4631", inputs.Where, "unused ConfigMaps should be deleted",
        $"that failed: {why.TrimEnd('.')}", "Nothing has to be done: they do no harm", severity).ToString();

    /// <summary>Deletes the workload's ConfigMaps that nothing mounts, except <paramref name="kept"/>.</summary>
    private static async Task RemoveUnusedAsync(
        IKubernetesObjects objects, PodFilesInputs inputs, string? kept, CancellationToken cancellationToken)
    {
        var found = await objects.ListAsync(
            "v1", "ConfigMap", $"{PodFilesInputs.Label}={inputs.Workload}", cancellationToken);
        var earlier = found.Select(map => map.Name()).Where(name => name != kept).ToList();
        // One kind after the other is enough: a pod that appears meanwhile mounts the ConfigMap that is kept.
        foreach (var (apiVersion, kind) in s_users)
        {
            if (earlier.Count == 0)
                return;
            foreach (var user in await objects.ListAsync(apiVersion, kind, null, cancellationToken))
            {
                var text = user.ToJsonString();
                earlier.RemoveAll(name => text.Contains($"\"{name}\"", StringComparison.Ordinal));
            }
        }

        foreach (var name in earlier)
            await objects.DeleteAsync(inputs.Named(name), cancellationToken);
    }

    private static Task ActAsync(PodFilesInputs inputs, string verb, Func<Task> act) =>
        act.ExplainedAsync(why => new Diagnostic(
            "RI4630", inputs.Where, $"{inputs.Map.Words} should be {verb}", $"that failed: {why}",
            "Check that its namespace exists and that you have the right to do this, then run up again"));
}
