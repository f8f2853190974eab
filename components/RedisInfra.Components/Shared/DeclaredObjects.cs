using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>
/// Refuses two components of a program that create the same Kubernetes object. Each object is checked by its metadata
/// before it is created, so no component needs a list of its objects.
/// </summary>
internal sealed class DeclaredObjects
{
    private static readonly ConditionalWeakTable<DeploymentInstance, DeclaredObjects> s_ofPrograms = [];

    private readonly ConcurrentDictionary<(string Cluster, ObjectId Object), Resource> _makers = new();
    private readonly ConcurrentDictionary<(Resource, Resource), ResourceException> _refusals = new();

    /// <summary>Makes every object of <paramref name="scope"/> depend on this check.</summary>
    public static ResourceTransformation LookFor(ComponentScope scope)
    {
        var program = s_ofPrograms.GetOrCreateValue(Deployment.Instance);
        return seen =>
        {
            if (Read(seen.Resource, seen.Args) is not { } objects)
                return null;
            var cluster = Output.Tuple(Inputs.Text(scope.Access.Context), Inputs.Text(scope.Access.Kubeconfig))
                .Apply(parts => $"{parts.Item1}\n{parts.Item2}");
            // This must always be known: Pulumi takes a list of dependencies with an unknown part as empty.
            seen.Options.DependsOn.AddRange(
                Refusal.ThrowOnce(program.LookAsync(scope.Declared, cluster, objects)));
            return new ResourceTransformationResult(seen.Args, seen.Options);
        };
    }

    /// <summary>The Kubernetes objects that a resource creates; null if it creates none.</summary>
    private static Output<ImmutableArray<ObjectId>>? Read(Resource resource, ResourceArgs args)
    {
        if (args is IDeclaresObjects several)
            return several.Objects;
        // All kinds have this property, but they have no common type that declares it.
        return args.GetType().GetProperty("Metadata")?.GetValue(args) is not Input<ObjectMetaArgs> metadata
            ? null
            : metadata.Apply(meta => Output.Tuple(Inputs.Text(meta.Namespace), Inputs.Text(meta.Name))
                .Apply(names => ImmutableArray.Create(
                    new ObjectId(resource.GetType().Name, names.Item1, names.Item2))));
    }

    /// <exception cref="ResourceException">Another component creates one of them.</exception>
    private async Task<ImmutableArray<Resource>> LookAsync(
        Resource component, Output<string> cluster, Output<ImmutableArray<ObjectId>> objects)
    {
        var known = await Inputs.KnownValueAsync<(string Cluster, ImmutableArray<ObjectId> Objects)>(
            Output.Tuple(cluster, objects)).ConfigureAwait(false);
        foreach (var item in known?.Objects ?? [])
        {
            var maker = _makers.GetOrAdd((known!.Value.Cluster, item), component);
            // One exception for all objects that two components share, so that it is shown once.
            if (maker != component)
                throw _refusals.GetOrAdd((maker, component), _ => Refuse(maker, component, item));
        }

        return [];
    }

    private static ResourceException Refuse(Resource maker, Resource component, ObjectId item)
    {
        var inNamespace = item.Namespace.Length == 0 ? "" : $" in namespace \"{item.Namespace}\"";
        var refusal = ArgumentErrors.SharedObject.At(
            NameOf(component), $"The {item.Kind} \"{item.Name}\"{inNamespace} is also created by {NameOf(maker)}.");
        return new ResourceException(refusal.ToString(), component, hideStack: true);
    }

    private static string NameOf(Resource component) =>
        $"{component.GetType().Name} \"{component.GetResourceName()}\"";
}
