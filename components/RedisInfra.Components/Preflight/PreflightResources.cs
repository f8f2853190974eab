using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>Keeps all resources of a component in one Kubernetes cluster (ADR 0021).</summary>
internal static class PreflightResources
{
    /// <summary>
    /// Declares the preflight, a marker, and a check that all later children wait for. The marker is an empty ConfigMap
    /// of the Kubernetes provider, and the check proves that the redisinfra provider finds the same ConfigMap, so both
    /// providers use the same Kubernetes cluster.
    /// </summary>
    public static void DeclareFirst(
        ComponentScope scope, PreflightArgs needs, NfsCheckBuilder nfs, ComponentResourceOptions? options)
    {
        var args = new Preflight.Args { Spec = needs, Kubernetes = scope.Kubernetes };
        scope.Inventory.IsStopped = scope.Args.Stopped;
        scope.Inventory.StartTimeout = scope.Args.Pod.StartTimeout;
        args.Declaration = scope.Inventory.Declaration.Apply(objects => SpecJson.Write(objects));
        args.Owners = scope.Inventory.Owners.Apply(owners => SpecJson.Write(owners));

        if (scope.AllowDataLoss is { } consent)
            args.AllowDataLoss = consent;
        var preflight = new Preflight(scope.ChildName("preflight"), args, scope.Child());
        scope.RequirableKeys = new(OrEmpty(preflight.RequirableKeys), OrEmpty(preflight.MemberKeys));
        if (nfs.Declare(preflight) is { } nfsCheck)
            scope.LaterChildrenWaitFor(nfsCheck);

        var name = scope.ObjectName(DeploymentMark.Role);
        var metadata = scope.Meta(name, Labels.Create(scope.Name, DeploymentMark.Role));
        metadata.Annotations.Add(ImmutableAnnotation.Key, needs.Immutable.Apply(ImmutableAnnotation.Format));
        if (options?.Protect is true)
            metadata.Annotations.Add(ProtectedAnnotation.Key, "true");
        var markerOptions = scope.Child(preflight);
        markerOptions.DependsOn.AddRange(Output.Create(RefuseUncheckedAsync(scope, needs, preflight)));
        var marker = new ConfigMap(
            scope.ChildName(DeploymentMark.Role), new ConfigMapArgs { Metadata = metadata }, markerOptions);

        // Mocks of users' tests may return no metadata.
        var spec = marker.Metadata.Apply(
            created => new ClusterIdentityCheckSpec(scope.Subject, name, created?.Uid ?? ""));
        var check = new ClusterIdentityCheck(
            scope.ChildName("first-check"), new(spec) { Kubernetes = scope.Kubernetes },
            scope.Child(preflight, marker));
        scope.LaterChildrenWaitFor(check);
    }

    /// <summary>
    /// The preflight refuses to change an immutable argument, but <c>--target</c> can leave it out. The Kubernetes
    /// provider would then replace the targeted objects by objects with another name or storage.
    /// </summary>
    /// <returns>An empty list of dependencies.</returns>
    /// <exception cref="ResourceException">An immutable argument differs from its last checked value.</exception>
    private static async Task<ImmutableArray<Resource>> RefuseUncheckedAsync(
        ComponentScope scope, PreflightArgs needs, Preflight preflight)
    {
        var declared = await Inputs.KnownAsync(needs.Immutable).ConfigureAwait(false);
        var spec = await Inputs.KnownValueAsync<JsonElement>(preflight.CheckedSpec).ConfigureAwait(false);
        if (declared is null || spec is not { ValueKind: JsonValueKind.Object })
            return [];

        var deployed = JsonSerializer.SerializeToNode(spec)!["immutable"];
        var changes = (
            from argument in declared.OrderBy(argument => argument.Key, StringComparer.Ordinal)
            let before = (string?)deployed?[argument.Key] ?? argument.Value
            where before != argument.Value
            select $"{argument.Key} would change from {before} to {argument.Value}.").ToList();
        if (changes.Count == 0)
            return [];

        var refusal = StorageErrors.ImmutableSetting.At(
            scope.Subject, string.Join(' ', changes),
            cause: "This run leaves out the checks of the deployment.",
            remedy: "Roll back the change, or run up without the option that limits the update.");
        throw new ResourceException(refusal.ToString(), scope.Parent, hideStack: true);
    }

    /// <summary>Mocks of users' tests return no outputs.</summary>
    private static Output<ImmutableArray<string>> OrEmpty(Output<ImmutableArray<string>> keys) =>
        keys.Apply(known => known.IsDefault ? [] : known);

    /// <summary>
    /// Declares the health check, which depends on all other children, and so is deleted before them. The Kubernetes
    /// provider deletes objects by name in whichever cluster is selected. If that is another cluster, or if the
    /// component is protected, deleting this check fails first.
    /// </summary>
    public static void DeclareLast(ComponentScope scope)
    {
        // The check of the containing component covers a nested component.
        if (scope.IsNested)
            return;

        var args = new HealthCheck.Args(scope.Inventory.Declaration)
        {
            Kubernetes = scope.Kubernetes,
            Footprint = scope.Inventory.Footprint.Apply(footprint => SpecJson.Write(footprint)),
        };
        if (scope.FinalBackups.Count > 0)
            args.FinalBackups = Output.Create(SpecJson.Write(scope.FinalBackups));
        _ = new HealthCheck(scope.ChildName("last-check"), args, scope.ProtectedChild([.. scope.Children]));
        scope.Inventory.Complete(scope.Namespace);
    }
}
