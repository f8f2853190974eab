using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a resource of our provider that creates Kubernetes objects.</summary>
internal interface IDeclaresObjects
{
    /// <summary>The objects that no other component may create; null if there are none.</summary>
    Output<ImmutableArray<ObjectId>>? Objects { get; }
}

/// <summary>Identifies a Kubernetes object. The namespace is empty for a kind that has none.</summary>
internal sealed record ObjectId(string Kind, string Namespace, string Name);
