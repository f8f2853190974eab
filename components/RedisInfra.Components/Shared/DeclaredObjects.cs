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
    private static readonly ConditionalWeakTable<DeploymentInstance, DeclaredObjects> s_byProgram = [];

    private readonly ConcurrentDictionary<(string Cluster, ObjectId Object), Resource> _creators = new();
    private readonly ConcurrentDictionary<(Resource, Resource), ResourceException> _refusals = new();

    /// <summary>Makes every object of <paramref name="scope"/> depend on this check.</summary>
    public static ResourceTransformation CheckFor(ComponentScope scope)
    {
        var program = s_byProgram.GetOrCreateValue(Deployment.Instance);
        return child =>
        {
            if (ObjectsOf(child.Resource, child.Args) is not { } objects)
                return null;

            var cluster = Output.Tuple(Inputs.Text(scope.Access.Context), Inputs.Text(scope.Access.Kubeconfig))
                .Apply(parts => $"{parts.Item1}\n{parts.Item2}");
            var check = program.CheckAsync(scope.TopComponent, cluster, objects);
            // This must always be known: Pulumi treats a list of dependencies with an unknown part as empty.
            child.Options.DependsOn.AddRange(Output.Create(check));
            return new ResourceTransformationResult(child.Args, child.Options);
        };
    }

    /// <summary>The Kubernetes objects that a resource creates; null if it creates none.</summary>
    public static Output<ImmutableArray<ObjectId>>? ObjectsOf(Resource resource, ResourceArgs args)
    {
        if (args is IDeclaresObjects declaring)
            return declaring.Objects;

        // The arguments of all Kubernetes kinds have the property Metadata, but they have no common type that declares
        // it.
        if (args.GetType().GetProperty("Metadata")?.GetValue(args) is not Input<ObjectMetaArgs> metadata)
            return null;

        var kind = resource.GetType().Name;
        return metadata
            .Apply(meta => Output.Tuple(Inputs.Text(meta.Namespace), Inputs.Text(meta.Name)))
            .Apply(names => ImmutableArray.Create(new ObjectId(kind, Namespace: names.Item1, Name: names.Item2)));
    }

    /// <returns>An empty list of dependencies. Unknown objects aren't checked.</returns>
    /// <exception cref="ResourceException">Another component creates one of the objects.</exception>
    private async Task<ImmutableArray<Resource>> CheckAsync(
        Resource component, Output<string> cluster, Output<ImmutableArray<ObjectId>> objects)
    {
        var known = await Inputs.KnownValueAsync<(string Cluster, ImmutableArray<ObjectId> Objects)>(
            Output.Tuple(cluster, objects)).ConfigureAwait(false);
        if (known is null)
            return [];

        foreach (var item in known.Value.Objects)
        {
            var creator = _creators.GetOrAdd((known.Value.Cluster, item), component);
            // One exception for all objects that two components share, so that it is shown once.
            if (creator != component)
                throw _refusals.GetOrAdd((creator, component), _ => Refuse(creator, component, item));
        }

        return [];
    }

    private static ResourceException Refuse(Resource creator, Resource component, ObjectId item)
    {
        var inNamespace = item.Namespace.Length == 0 ? "" : $" in namespace \"{item.Namespace}\"";
        var refusal = ArgumentErrors.Duplicate.At(
            NameOf(component),
            $"The {item.Kind} \"{item.Name}\"{inNamespace} is also created by {NameOf(creator)}.",
            remedy: "Give the component that isn't deployed yet another name or another namespace.");
        return new ResourceException(refusal.ToString(), component, hideStack: true);
    }

    private static string NameOf(Resource component) =>
        $"{component.GetType().Name} \"{component.GetResourceName()}\"";
}

/// <summary>The arguments of a resource of our provider that creates Kubernetes objects.</summary>
internal interface IDeclaresObjects
{
    /// <summary>The objects that no other component may create; null if there are none.</summary>
    Output<ImmutableArray<ObjectId>>? Objects { get; }
}

/// <summary>Identifies a Kubernetes object. The namespace is empty for a kind that has none.</summary>
internal sealed record ObjectId(string Kind, string Namespace, string Name);
