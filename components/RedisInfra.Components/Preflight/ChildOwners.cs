using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>
/// Says which child of a component stands for which object, for the <see cref="OwnerRules"/>. The paths leave out the
/// component's own name and parents, which users may change with an alias.
/// </summary>
internal static class ChildOwners
{
    private static readonly ConditionalWeakTable<Resource, ResourceOptions> s_components = [];

    /// <summary>A transformation that records the options of components, which a resource doesn't reveal.</summary>
    public static ResourceTransformationResult? RecordComponent(ResourceTransformationArgs declared)
    {
        if (declared.Resource is ComponentResource)
            s_components.AddOrUpdate(declared.Resource, declared.Options);
        return null;
    }

    /// <summary>The child as the owner of each of its objects.</summary>
    /// <param name="child">The child.</param>
    /// <param name="top">The component that the program declares.</param>
    /// <param name="objects">The objects that the child declares; null if it is a resource without any.</param>
    public static IEnumerable<(string Object, Owner Owner)> Of(
        ResourceTransformationArgs child, Resource top, ImmutableArray<ObjectId>? objects)
    {
        var type = child.Resource.GetType().Name;
        var name = child.Resource.GetResourceName();
        var role = name.StartsWith(top.GetResourceName(), StringComparison.Ordinal)
            ? $"NAME{name[top.GetResourceName().Length..]}"
            : name;

        var owner = new Owner($"{type}::{role}", HasAlias: child.Options.Aliases.Count > 0);
        var parent = child.Options.Parent!;
        while (parent != top && s_components.TryGetValue(parent, out var options))
        {
            owner = new($"{parent.GetType().Name}${owner.Path}", owner.HasAlias || options.Aliases.Count > 0);
            parent = options.Parent!;
        }

        // Such a resource also deletes what it has made, such as the copy of a password.
        if (objects is not { } declared)
            return [($"{type} {role}", owner)];
        return declared.Select(id => ($"{id.Kind} {id.Name}", owner));
    }
}
