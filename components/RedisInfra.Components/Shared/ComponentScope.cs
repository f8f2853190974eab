using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;

namespace RedisInfra.Components;

/// <summary>The data that all builders of a component's objects need.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Parent">The component.</param>
/// <param name="Namespace">The namespace. It is known only after all inputs are validated, so no object is created from
/// refused inputs.</param>
/// <param name="Access">Access to the objects' Kubernetes cluster.</param>
internal abstract record ComponentScope(
    string Name, ComponentResource Parent, Output<string> Namespace, KubernetesAccessArgs Access)
{
    /// <summary>The Kubernetes cluster and namespace, as the redisinfra provider takes them.</summary>
    public KubernetesTargetArgs Kubernetes => new()
    {
        Namespace = Namespace,
        Deployment = Declared.GetResourceName(),
        Context = Access.Context,
        Kubeconfig = Access.Kubeconfig,
    };

    /// <summary>
    /// A resource that all of the component's objects depend on once it is declared: the check of its cluster, or the
    /// first step of the component that contains this one.
    /// </summary>
    public Resource? First { get; init; }

    /// <summary>The name of the Secret with the agent's program. It is set before any pod is declared.</summary>
    public Output<string> AgentSecret { get; init; } = null!;

    /// <summary>The component that the program declares: this one, or the one that contains it.</summary>
    public Resource Declared { get; init; } = Parent;

    /// <summary>Other Services that lead to the component: "name" or "namespace/name".</summary>
    public virtual IReadOnlyList<string> Aliases => [];

    /// <summary>The children that are declared so far. Copies of a scope share them.</summary>
    public List<Resource> Children { get; } = [];

    /// <summary>The options of a child. Its parent is this component; the caller's options aren't merged in.</summary>
    public CustomResourceOptions Child(params Resource[] dependsOn)
    {
        var options = new CustomResourceOptions
        {
            Parent = Parent,
            // Ordinary changes replace or delete almost every kind of child, so only a guard inherits the option.
            Protect = false,
            ResourceTransformations = { DeclaredObjects.LookFor(this), AllowReplacement, Note },
        };
        if (First is not null)
            options.DependsOn.Add(First);
        foreach (var resource in dependsOn)
            options.DependsOn.Add(resource);
        return options;
    }

    /// <summary>
    /// The options of a child that is protected if the component is. Pulumi then deletes neither the child nor
    /// what it depends on. No ordinary change may replace or delete such a child. There are several, because an update
    /// that fails only protects those that it has reached.
    /// </summary>
    public CustomResourceOptions Guard(params Resource[] dependsOn)
    {
        var options = Child(dependsOn);
        options.Protect = null;
        return options;
    }

    /// <summary>The name of a child's resource.</summary>
    public string ChildName(string role) => $"{Name}-{role}";

    /// <summary>The metadata of one of the component's objects.</summary>
    public ObjectMetaArgs Meta(Input<string> name, IEnumerable<KeyValuePair<string, string>> labels) =>
        Meta(name, Namespace, Inputs.Map(labels));

    /// <summary>
    /// The metadata of an object in any namespace, or in none. The Kubernetes provider would give each state another
    /// field manager: a state that has taken the object over couldn't change or remove the fields of the lost one.
    /// </summary>
    public static ObjectMetaArgs Meta(Input<string> name, Output<string>? ns, InputMap<string> labels)
    {
        var metadata = new ObjectMetaArgs
        {
            Name = name,
            Labels = labels,
            Annotations = { ["pulumi.com/patchManager"] = "pulumi-redisinfra" },
        };
        if (ns is not null)
            metadata.Namespace = ns;
        return metadata;
    }

    /// <summary>
    /// A Secret or ConfigMap with new content is deleted and created again under the same name. That fails if it has
    /// inherited RetainOnDelete from a parent of the component, whose options the component can't see.
    /// </summary>
    private static ResourceTransformationResult? AllowReplacement(ResourceTransformationArgs seen)
    {
        if (seen.Resource is not (Secret or ConfigMap))
            return null;
        seen.Options.RetainOnDelete = false;
        return new ResourceTransformationResult(seen.Args, seen.Options);
    }

    private ResourceTransformationResult? Note(ResourceTransformationArgs seen)
    {
        Children.Add(seen.Resource);
        return null;
    }
}
