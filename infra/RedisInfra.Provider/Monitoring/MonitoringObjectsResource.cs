using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Monitoring;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Monitoring;

/// <summary>
/// redisinfra:index:MonitoringObjects: objects of kinds that not every cluster serves. The check puts the served kinds
/// into the inputs, so a preview shows which objects are left out, and a kind that is installed later counts as a
/// change.
/// </summary>
internal sealed class MonitoringObjectsResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.MonitoringObjects, MonitoringObjectsSpec>
{
    private static readonly TimeSpan s_queryTimeout = TimeSpan.FromSeconds(15);

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, SpecInputs<MonitoringObjectsSpec>? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var bag = request.NewInputs.Remove(MonitoringManifests.ServedName);
        if (inputs is null)
            return bag;
        var exists = !request.OldInputs.IsEmpty;
        if (await QueryServedAsync(request.Urn, inputs, exists, cancellationToken) is not { } served)
        {
            return request.OldInputs.Find(MonitoringManifests.ServedName) is { } before
                ? bag.SetItem(MonitoringManifests.ServedName, before) : bag;
        }

        if (Missing(inputs, served) is { } missing)
        {
            if (inputs.Spec.IsRequired)
                failures.Add(new CheckFailure("", missing.ToString()));
            else
                await log.InfoAsync(request.Urn, missing.ToString());
        }

        return bag.SetItem(MonitoringManifests.ServedName, PropertyValues.Texts(served));
    }

    /// <summary>Finds objects that were edited. Missing objects are found by a refresh.</summary>
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<MonitoringObjectsSpec> inputs, CancellationToken cancellationToken)
    {
        if (!inputs.CreatedObjects.Any())
            return false;

        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        foreach (var declared in inputs.CreatedObjects)
        {
            if (await client.GetAsync(declared, cancellationToken) is { } found && WrittenContent.IsEdited(found))
                return true;
        }

        return false;
    }

    /// <summary>
    /// Records in the outputs which kinds were served when the objects were created. The inputs only list the kinds
    /// that the check found.
    /// </summary>
    protected override async Task RunAsync(
        Change<SpecInputs<MonitoringObjectsSpec>> change, CancellationToken cancellationToken)
    {
        var created = await ApplyAsync(change.Urn, change.Inputs, CreatedIn(change.OldOutputs), cancellationToken);
        change.Outputs[MonitoringManifests.ServedName] = PropertyValues.Texts(created);
    }

    /// <summary>Leaves missing objects out of the inputs, so that the next update creates them again.</summary>
    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var unchanged = await base.ReadAsync(request, cancellationToken);
        var inputs = Require(InputsIn(request.Outputs));
        if (!inputs.CreatedObjects.Any())
            return unchanged;
        var gone = new List<KubeObjectRef>();
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        foreach (var declared in inputs.CreatedObjects)
        {
            if (!await client.IsServedAsync(declared.ApiVersion, declared.Kind, cancellationToken)
                || await client.GetAsync(declared, cancellationToken) is null)
            {
                gone.Add(declared);
            }
        }

        if (gone.Count == 0)
            return unchanged;
        if (gone.Count == inputs.Objects.Length)
            return new ReadResponse { Id = "" };
        var existing = inputs.Spec.Objects.RemoveAll(manifest => gone.Contains(KubeObjectRef.FromManifest(manifest)));
        var left = InputValues.Write(inputs.Spec with { Objects = existing })
            .WithSecret(request.Outputs[SpecJson.InputName].IsSecret);
        return new ReadResponse
        {
            Id = request.Id,
            Inputs = request.Inputs.SetItem(SpecJson.InputName, left),
            Outputs = new Dictionary<string, PropertyValue>(request.Outputs) { [SpecJson.InputName] = left },
        };
    }

    /// <summary>Objects of a kind that isn't served any more were deleted together with the kind.</summary>
    public override async Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken)
    {
        var inputs = Require(InputsIn(request.OldOutputs));
        if (!inputs.CreatedObjects.Any())
            return;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        foreach (var declared in inputs.CreatedObjects.Reverse())
            await RemoveAsync(client, inputs, declared, cancellationToken);
    }

    private Task<ImmutableArray<string>?> QueryServedAsync(
        Urn urn, SpecInputs<MonitoringObjectsSpec> inputs, bool exists, CancellationToken cancellationToken) =>
        environment.AskAsync<ImmutableArray<string>?>(
            s_queryTimeout,
            async cancellationToken =>
            {
                var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
                return await ServedAsync(client, inputs, cancellationToken);
            },
            why => exists ? log.UncheckedAsync(urn, "the kinds that the cluster serves", why)
                : log.InfoAsync(urn, why.ToMessage(KubernetesErrors.NotCheckedYet.At(
                    inputs.Where, $"RedisInfra couldn't check which kinds the cluster serves: {why.Text}."))),
            cancellationToken);

    private static async Task<ImmutableArray<string>> ServedAsync(
        IKubeClient client, SpecInputs<MonitoringObjectsSpec> inputs, CancellationToken cancellationToken)
    {
        var served = ImmutableArray.CreateBuilder<string>();
        foreach (var kind in inputs.Kinds)
        {
            if (await client.IsServedAsync(kind.ApiVersion, kind.Kind, cancellationToken))
                served.Add(kind.ServedAs);
        }

        return served.ToImmutable();
    }

    private static Diagnostic? Missing(SpecInputs<MonitoringObjectsSpec> inputs, ImmutableArray<string> served)
    {
        var missing = inputs.Kinds.Select(kind => kind.ServedAs).Except(served).ToList();
        if (missing.Count == 0)
            return null;
        var text = $"The cluster has no {string.Join(" and no ", missing)}.";
        if (!inputs.Spec.IsRequired)
            return KubernetesErrors.NoPrometheusOperator.At(inputs.Where, text);
        return KubernetesErrors.MissingFeature.At(
            inputs.Where, text, cause: "The setting monitoring.required asks for these kinds.",
            remedy: "Install the Prometheus operator with its CustomResourceDefinitions, or remove that setting.");
    }

    private async Task<ImmutableArray<string>> ApplyAsync(
        Urn urn, SpecInputs<MonitoringObjectsSpec> inputs, ImmutableArray<KubeObjectRef> old,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var served = await ServedAsync(client, inputs, cancellationToken);
        if (inputs.Spec.IsRequired && Missing(inputs, served) is { } missing)
            throw new DiagnosticException(missing);
        var created = inputs.Objects.Where(declared => served.Contains(declared.ServedAs)).ToList();
        foreach (var declared in created)
        {
            if (!old.Contains(declared))
                await RefuseForeignAsync(urn, client, inputs, declared, cancellationToken);
            var manifest = inputs.Spec.Objects[inputs.Objects.IndexOf(declared)];
            await KubernetesFailures.ExplainAsync(
                inputs.Where, $"{declared.DisplayName} couldn't be created",
                () => client.WriteAsync(KubeObjectRef.WithOwner(manifest, urn), inputs.Kubernetes, cancellationToken));
        }

        foreach (var declared in old.Except(created))
            await RemoveAsync(client, inputs, declared, cancellationToken);
        return served;
    }

    /// <summary>
    /// Refuses to adopt an object that something else created. Our object may exist already when a run was killed.
    /// </summary>
    private static async Task RefuseForeignAsync(
        Urn urn, IKubeClient client, SpecInputs<MonitoringObjectsSpec> inputs, KubeObjectRef declared,
        CancellationToken cancellationToken)
    {
        if (await client.GetAsync(declared, cancellationToken) is not { } found)
            return;
        var owner = KubeObjectRef.OwnerOf(found);
        if (owner == urn.ToString())
            return;
        throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
            inputs.Where, $"{declared.DisplayName} already exists, and belongs to {owner ?? "something else"}.",
            remedy: "Give the component another name or namespace, or ask the owner of that object to remove it."));
    }

    private static async Task RemoveAsync(
        IKubeClient client, SpecInputs<MonitoringObjectsSpec> inputs, KubeObjectRef declared,
        CancellationToken cancellationToken)
    {
        if (!await client.IsServedAsync(declared.ApiVersion, declared.Kind, cancellationToken))
            return;
        await KubernetesFailures.ExplainAsync(
            inputs.Where, $"{declared.DisplayName} couldn't be deleted",
            () => client.DeleteAsync(declared, cancellationToken));
    }

    private ImmutableArray<KubeObjectRef> CreatedIn(PropertyBag outputs) =>
        outputs.IsEmpty ? [] : [.. Require(InputsIn(outputs)).CreatedObjects];
}

/// <summary>The objects that the inputs of MonitoringObjects declare.</summary>
internal static class MonitoringManifests
{
    /// <summary>
    /// The name of the input in which the check lists the kinds that the API server serves. The input is absent if no
    /// check has reached the API server.
    /// </summary>
    public const string ServedName = "served";

    extension(SpecInputs<MonitoringObjectsSpec> inputs)
    {
        /// <summary>The name of the component in messages.</summary>
        public string Where => $"monitoring of \"{inputs.Spec.Component}\"";

        public ImmutableArray<KubeObjectRef> Objects => [.. inputs.Spec.Objects.Select(KubeObjectRef.FromManifest)];

        /// <summary>The declared kinds, one object each.</summary>
        public IEnumerable<KubeObjectRef> Kinds => inputs.Objects.DistinctBy(manifest => manifest.ServedAs);

        /// <summary>The objects that were created, as far as the served kinds are known.</summary>
        public IEnumerable<KubeObjectRef> CreatedObjects
        {
            get
            {
                var served = inputs.Find<HashSet<string>>(ServedName) ?? [];
                return inputs.Objects.Where(manifest => served.Contains(manifest.ServedAs));
            }
        }
    }
}
