using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Kubernetes;
using Pulumi.Kubernetes.Apps.V1;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using Deployment = Pulumi.Kubernetes.Apps.V1.Deployment;

namespace RedisInfra.Components;

/// <summary>
/// Lets users transform the Kubernetes objects of a component, except for the order of a replacement and the
/// <see cref="GuardedFields"/> of servers.
/// </summary>
/// <remarks>
/// Transformations run in the program, so their result is checked before it reaches Pulumi. Transforms run in the
/// engine, and only the outputs of a workload show their result, so they are refused by a preview.
/// </remarks>
internal static class TransformGuard
{
    private static readonly ConditionalWeakTable<Resource, ComponentScope> s_objects = [];
    private static readonly ConditionalWeakTable<Resource, ComponentScope> s_servers = [];

    /// <summary>The options of a component, with the transformations that run after the user's.</summary>
    public static ComponentResourceOptions AddTo(ComponentResourceOptions? options) => ComponentResourceOptions.Merge(
        options ?? new(), new() { ResourceTransformations = { RunLast, ChildOwners.RecordComponent } });

    /// <summary>
    /// Marks a child of a component. Users may give the component other children, which aren't guarded.
    /// </summary>
    public static ResourceTransformation MarkChild(ComponentScope scope) => child => Mark(s_objects, child, scope);

    /// <summary>Marks a child as a workload of servers.</summary>
    public static ResourceTransformation MarkServers(ComponentScope scope) => child => Mark(s_servers, child, scope);

    /// <summary>Refuses a StatefulSet of servers whose outputs show a transformed field.</summary>
    /// <returns>An empty list of dependencies, for the resources that must wait for this check.</returns>
    public static Output<ImmutableArray<Resource>> CheckOutputs(ComponentScope scope, StatefulSet set)
    {
        var fields = Output.Tuple(set.Metadata, set.Spec).Apply(values => values is ({ } metadata, { } spec)
            ? new GuardedFields(metadata.Annotations, spec.Replicas, spec.UpdateStrategy?.Type)
            {
                FirstOrdinal = spec.Ordinals?.Start ?? 0,
                PodAnnotations = spec.Template?.Metadata?.Annotations ?? [],
            }
            : null);
        return Output.Create(CheckAsync(scope, set, () => fields));
    }

    /// <summary>Refuses the Deployment of a server whose outputs show a transformed field.</summary>
    public static void CheckOutputs(ComponentScope scope, Deployment server)
    {
        var fields = Output.Tuple(server.Metadata, server.Spec).Apply(values => values is ({ } metadata, { } spec)
            ? new GuardedFields(metadata.Annotations, spec.Replicas, spec.Strategy?.Type)
            {
                IsStatefulSet = false,
                PodAnnotations = spec.Template?.Metadata?.Annotations ?? [],
            }
            : null);
        _ = Output.Create(CheckAsync(scope, server, () => fields));
    }

    private static ResourceTransformationResult? Mark(
        ConditionalWeakTable<Resource, ComponentScope> marked, ResourceTransformationArgs child, ComponentScope scope)
    {
        marked.AddOrUpdate(child.Resource, scope);
        return null;
    }

    private static ResourceTransformationResult? RunLast(ResourceTransformationArgs child)
    {
        if (child.Resource is not KubernetesResource || !s_objects.TryGetValue(child.Resource, out _))
            return null;

        // All objects have fixed names, so deleting "the old object" last would delete the new object. The provider
        // knows that, but the SDKs overrule it with false for each resource that a transform has returned.
        if (child.Options is CustomResourceOptions options && !TakesDataWithIt(child.Resource))
            options.DeleteBeforeReplace = true;
        if (s_servers.TryGetValue(child.Resource, out var scope))
        {
            var check = CheckAsync(scope, child.Resource, () => FieldsIn(child));
            child.Options.DependsOn.AddRange(Output.Create(check));
        }

        return new ResourceTransformationResult(child.Args, child.Options);
    }

    /// <summary>A forced replacement of such an object must fail at its creation, before anything is deleted.</summary>
    private static bool TakesDataWithIt(Resource child) => child is PersistentVolume or PersistentVolumeClaim
        || (child is Deployment && s_servers.TryGetValue(child, out _));

    /// <summary>Fields that aren't known yet, or that mocks of users' tests haven't returned, aren't checked.</summary>
    /// <returns>An empty list of dependencies.</returns>
    /// <exception cref="ResourceException">A field was transformed.</exception>
    private static async Task<ImmutableArray<Resource>> CheckAsync(
        ComponentScope scope, Resource workload, Func<Output<GuardedFields?>> read)
    {
        // The transformations of the component's parents and of the stack have run when all children are declared.
        await Inputs.KnownAsync<Declaration>(scope.Inventory.Declaration).ConfigureAwait(false);
        var fields = await Inputs.KnownAsync<GuardedFields>(read()!).ConfigureAwait(false);
        if (fields?.FindTransformed().ToList() is not [_, ..] paths)
            return [];

        var refusal = ArgumentErrors.UnsupportedSetting.At(
            scope.Subject,
            $"A transform or a resource option changes {Amounts.List(paths)} of "
            + $"{workload.GetType().Name} {workload.GetResourceName()}.",
            cause: "Kubernetes could then delete or kill pods whose keys are nowhere else.",
            remedy: "Leave these fields and RedisInfra's annotations as they are. Change the number of servers with "
                + "the settings of the component, or declare it as stopped.");
        throw new ResourceException(refusal.ToString(), scope.Parent, hideStack: true);
    }

    private static Output<GuardedFields?> FieldsIn(ResourceTransformationArgs child) => child.Args switch
    {
        StatefulSetArgs { Metadata: { } metadata, Spec: { } spec } => spec.Apply(known => Output.Tuple(
                metadata.Apply(meta => meta.Annotations.ToOutput()), (known.Replicas ?? 1).ToOutput(),
                known.UpdateStrategy?.Apply(strategy => Inputs.Text(strategy.Type)) ?? Output.Create(""),
                known.Ordinals?.Apply(ordinals => ordinals.Start ?? 0) ?? Output.Create(0)))
            .Apply(GuardedFields? (values) =>
                new(values.Item1, values.Item2, values.Item3) { FirstOrdinal = values.Item4 }),
        DeploymentArgs { Metadata: { } metadata, Spec: { } spec } => spec.Apply(known => Output.Tuple(
                metadata.Apply(meta => meta.Annotations.ToOutput()), (known.Replicas ?? 1).ToOutput(),
                known.Strategy?.Apply(strategy => Inputs.Text(strategy.Type)) ?? Output.Create("")))
            .Apply(GuardedFields? (values) => new(values.Item1, values.Item2, values.Item3) { IsStatefulSet = false }),
        _ => Output.Create<GuardedFields?>(default(GuardedFields)),
    };
}
