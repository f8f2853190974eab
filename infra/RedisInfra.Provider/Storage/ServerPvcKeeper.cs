using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Storage;

/// <summary>
/// Does for a single server what a StatefulSet does with its PVC template. It creates the PVC unless it exists, and
/// never changes it: <see cref="VolumeGrowth"/> makes it grow.
/// </summary>
internal sealed class ServerPvcKeeper(ProviderEnvironment environment, EngineLog log)
{
    public async Task<bool> ExistsAsync(ServerPvc inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        return await client.GetAsync(inputs.ObjectRef, cancellationToken) is not null;
    }

    /// <summary>Reports a PVC that has existed before, and is gone.</summary>
    public async Task PreviewAsync(Urn urn, ServerPvc inputs, CancellationToken cancellationToken)
    {
        await environment.TryAsync(
            Timeouts.Preview,
            async deadline =>
            {
                if (!await ExistsAsync(inputs, deadline))
                    await WarnOfEmptyPvcAsync(urn, inputs);
            },
            why => log.UncheckedAsync(urn, "its PVC", why), cancellationToken);
    }

    public Task EnsureAsync(Urn urn, ServerPvc inputs, bool isNew, CancellationToken cancellationToken) => ActAsync(
        inputs, "created", async () =>
        {
            var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            if (await client.GetAsync(inputs.ObjectRef, cancellationToken) is not { } found)
            {
                if (!isNew)
                    await WarnOfEmptyPvcAsync(urn, inputs);
                await client.WriteAsync(inputs.Declared(), inputs.Kubernetes, cancellationToken);
            }
            else if (!inputs.Owns(found))
            {
                throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
                    inputs.Where, "The PVC already exists, and doesn't have the labels of this deployment."));
            }
            else if (found.Metadata().DeletionTimestamp is not null)
            {
                throw new DiagnosticException(KubernetesErrors.RequestFailed.At(
                    inputs.Where, "The PVC couldn't be used: it is being deleted."));
            }
            else if (isNew)
            {
                await log.InfoAsync(urn, $"uses {inputs.Where}, which exists already, with its data");
            }
        });

    public Task RemoveAsync(Urn urn, ServerPvc inputs, CancellationToken cancellationToken) => ActAsync(
        inputs, "deleted", async () =>
        {
            var keeper = new PvcKeeper(environment, log);
            if (await keeper.FindReasonToKeepAsync(inputs.Kubernetes, pods: [], cancellationToken) is { } reason)
            {
                await log.InfoAsync(
                    urn, $"keeps {inputs.Where} with its data, because {reason}. {DestructiveAdvice.DeleteKeptData()}");
                return;
            }

            var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            await client.DeleteAsync(inputs.ObjectRef, cancellationToken);
            await log.InfoAsync(urn, $"deletes {inputs.Where} with its data, as declared");
        });

    private Task WarnOfEmptyPvcAsync(Urn urn, ServerPvc inputs) => log.WarnAsync(
        urn, EffectKind.DataLoss,
        $"PVC {inputs.Id} was deleted, and is created again. The new PVC is empty, unless the old volume was "
        + Docs.Link("kept and reserved for it: see docs/runbooks/volumes.md#a-deleted-pvc"));

    private static Task ActAsync(ServerPvc inputs, string verb, Func<Task> act) =>
        KubernetesFailures.ExplainAsync(inputs.Where, $"The PVC couldn't be {verb}", act);
}

/// <summary>The PVC of a single server.</summary>
/// <param name="Pvc">Its name, size and class.</param>
/// <param name="Kubernetes">The cluster, the namespace, and whether the PVC is kept.</param>
/// <param name="Labels">Its labels.</param>
internal sealed record ServerPvc(
    DeclaredPvc Pvc, KubernetesSettings Kubernetes, IReadOnlyDictionary<string, string> Labels)
{
    public string Id => $"{Kubernetes.Namespace}/{Pvc.Name}";

    /// <summary>The name of the PVC in messages.</summary>
    public string Where => $"PVC \"{Id}\"";

    public KubeObjectRef ObjectRef => new("v1", "PersistentVolumeClaim", Kubernetes.Namespace, Pvc.Name);

    public bool Owns(JsonObject found) =>
        Labels.All(label => found.Metadata().Labels.Find(label.Key) == label.Value);

    public JsonObject Declared()
    {
        var spec = new JsonObject
        {
            ["accessModes"] = new JsonArray("ReadWriteOnce"),
            ["resources"] = new JsonObject { ["requests"] = new JsonObject { ["storage"] = Pvc.Size } },
        };
        if (Pvc.StorageClass is not null)
            spec["storageClassName"] = Pvc.StorageClass;
        return ObjectRef.With(JsonSerializer.SerializeToNode(Labels)!, "spec", spec);
    }

    /// <summary>Null if a StatefulSet creates the PVCs.</summary>
    public static ServerPvc? From(SpecInputs<VolumesSpec> inputs) =>
        inputs.Spec.HasSet ? null : new(inputs.Spec.Claims.Single(), inputs.Kubernetes, inputs.Spec.Labels!);
}
