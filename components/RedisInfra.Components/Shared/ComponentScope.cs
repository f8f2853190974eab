using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Security;
using Deployment = Pulumi.Kubernetes.Apps.V1.Deployment;
using StatefulSet = Pulumi.Kubernetes.Apps.V1.StatefulSet;

namespace RedisInfra.Components;

/// <summary>Where the objects of a component are created.</summary>
/// <param name="Parent">The component.</param>
/// <param name="Namespace">
/// The namespace. It is known only after all inputs are validated, so no object is created from refused inputs.
/// </param>
/// <param name="Access">Access to the Kubernetes cluster.</param>
internal sealed record ComponentTarget(ComponentResource Parent, Output<string> Namespace, KubernetesAccess Access);

/// <summary>
/// What all builders of a component's children need. A component has one scope, which collects the children while the
/// component's constructor declares them.
/// </summary>
internal abstract class ComponentScope(ComponentTarget target)
{
    /// <summary>
    /// The most recent check, on which all children declared from now on depend; null before the first check.
    /// </summary>
    private Resource? _prerequisite;

    /// <summary>The name in Kubernetes, which other components of the stack may have, too.</summary>
    public string Name => Args.Name ?? Parent.GetResourceName();

    /// <summary>The <see cref="Name"/> of <see cref="TopComponent"/>.</summary>
    public virtual string DeploymentName => Name;

    /// <summary>
    /// The <see cref="KubernetesTargetArgs.Group"/> of the servers; null if it is the whole deployment.
    /// </summary>
    protected virtual string? Group => null;

    /// <summary>The component.</summary>
    public ComponentResource Parent => target.Parent;

    /// <summary>
    /// The parent of new children: the component, or the building block that is being declared in it.
    /// </summary>
    public Resource Owner { get; private set; } = target.Parent;

    public abstract RedisInfraArgs Args { get; }

    /// <summary>The component in messages: <c>RedisCluster "cache"</c>.</summary>
    public string Subject => $"{Parent.GetType().Name} \"{Parent.GetResourceName()}\"";

    /// <summary>The component that the program declares: this component, or the pool that has it as a shard.</summary>
    public virtual Resource TopComponent => Parent;

    /// <summary>Whether another component contains this component.</summary>
    public bool IsNested => TopComponent != Parent;

    /// <inheritdoc cref="ComponentTarget.Namespace"/>
    public Output<string> Namespace => target.Namespace;

    /// <inheritdoc cref="ComponentTarget.Access"/>
    public KubernetesAccess Access => target.Access;

    /// <summary>The part of a Service's full DNS name after its own name: "prod.svc.cluster.local".</summary>
    public Output<string> NamespaceDomain => Output.Format($"{Namespace}.svc.{Args.ClusterDomain}");

    /// <summary>The role of the headless Service that gives the servers their DNS names.</summary>
    public virtual string NodesRole => "nodes";

    public string NodesName => ObjectName(NodesRole);

    /// <summary>The domain of the servers' DNS names.</summary>
    public Output<string> Domain => DomainOf(NodesName);

    /// <summary>The selector of all servers.</summary>
    public virtual Dictionary<string, string> Selector => Labels.Selector(Name);

    /// <summary>The Kubernetes cluster and namespace, as the redisinfra provider takes them.</summary>
    public KubernetesTargetArgs Kubernetes => new()
    {
        Namespace = Namespace,
        Deployment = DeploymentName,
        Group = Inputs.Optional(Group),
        Labels = Args.DeclaredLabels,
        Context = Access.Context,
        Kubeconfig = Access.Kubeconfig,
    };

    /// <summary>The name of the Secret with the agent's program. It is set before any pod is declared.</summary>
    public Output<string> AgentSecret
    {
        get => field ?? throw new InvalidOperationException("bug in RedisInfra: the agent isn't declared yet");
        set;
    }

    /// <summary>The value of Password or of PasswordSecret; null if the password is generated.</summary>
    public Input<string>? GivenPassword { get; set; }

    /// <summary>The node labels over which pods must be spread; null if the component has no preflight.</summary>
    public RequirableKeys? RequirableKeys { get; set; }

    /// <summary>The backups that are taken before the component or one of its pools is deleted.</summary>
    public IReadOnlyList<FinalBackup> FinalBackups { get; set; } = [];

    /// <summary>Other Services that lead to the component: "name" or "namespace/name".</summary>
    public virtual IReadOnlyList<string> Aliases => [];

    /// <summary>The deployment that this component takes over; null if there is none.</summary>
    public virtual Output<Predecessor>? Predecessor => null;

    /// <summary>The Secrets for applications that are declared so far.</summary>
    public List<(string Role, InputMap<string> Files, Resource Secret)> ApplicationSecrets { get; } = [];

    /// <summary>The children that are declared so far.</summary>
    public List<Resource> Children { get; } = [];

    /// <summary>The Kubernetes objects of <see cref="TopComponent"/>.</summary>
    public Inventory Inventory => Inventory.For(TopComponent);

    /// <summary>The consent to losses, from all arguments that have one: codes, separated by commas.</summary>
    public virtual string? AllowDataLoss => null;

    /// <summary>The domain of the pods of a headless Service.</summary>
    public Output<string> DomainOf(string service) => NamespaceDomain.Apply(domain => $"{service}.{domain}");

    /// <summary>
    /// Makes all children that are declared from now on depend on a check. The new check replaces the previous check,
    /// so it must depend on the previous check, as every child does.
    /// </summary>
    public void LaterChildrenWaitFor(Resource check) => _prerequisite = check;

    /// <summary>
    /// Lets a building block use this scope. It is the <see cref="Owner"/> until the result is disposed.
    /// </summary>
    public IDisposable Within(ComponentResource block)
    {
        var restorer = new OwnerRestorer(this, Owner);
        Owner = block;
        return restorer;
    }

    /// <summary>The options of a child of the <see cref="Owner"/>. The caller's options aren't merged in.</summary>
    public CustomResourceOptions Child(params Resource[] dependsOn)
    {
        var options = new CustomResourceOptions
        {
            Parent = Owner,
            // Ordinary changes replace or delete almost every kind of child, so only a few children inherit Protect.
            Protect = false,
            ResourceTransformations = { DeclaredObjects.CheckFor(this), Collect, Inventory.Add },
        };
        options.ResourceTransformations.Add(FailedDependencies.CheckFor(this));
        options.ResourceTransformations.Add(TransformGuard.MarkChild(this));
        if (Args.Stopped)
            options.ResourceTransformations.Add(StoppedChildren.Transform);
        if (Args.Pod.StartTimeout is not null)
            options.ResourceTransformations.Add(SetStartTimeout);
        if (_prerequisite is not null)
            options.DependsOn.Add(_prerequisite);
        foreach (var resource in dependsOn)
            options.DependsOn.Add(resource);
        return options;
    }

    /// <summary>The options of a child that depends on all children that are declared so far.</summary>
    public CustomResourceOptions ChildAfterAll() => Child([.. Children]);

    /// <summary>
    /// The options of a child that is protected if the component is. Pulumi then deletes neither the child nor what it
    /// depends on. No ordinary change may replace or delete such a child. A component has several protected children,
    /// because a failed update only protects the children that it has reached.
    /// </summary>
    public CustomResourceOptions ProtectedChild(params Resource[] dependsOn)
    {
        var options = Child(dependsOn);
        options.Protect = null;
        return options;
    }

    /// <summary>The Pulumi name of a child. A URN has the types of the parents, but not their names.</summary>
    public string ChildName(string role) => $"{Parent.GetResourceName()}-{role}";

    /// <summary>The Pulumi name of a child that is called after an <see cref="ObjectName"/>.</summary>
    public string ChildNameFor(string objectName) => ChildName(objectName[(Name.Length + 1)..]);

    /// <summary>The name of an object in Kubernetes.</summary>
    public string ObjectName(string role) => $"{Name}-{role}";

    public Dictionary<string, string> LabelsOf(string role) => Labels.ForObject(Selector, role);

    /// <summary>The placement of servers, Sentinels or proxies. Each of these groups is spread separately.</summary>
    public Placement PlacementOf(Dictionary<string, string> selector) => new(Args.Pod, selector, Args.Placement);

    /// <summary>The metadata of one of the component's objects.</summary>
    public ObjectMetaArgs Meta(Input<string> objectName, IEnumerable<KeyValuePair<string, string>> labels) =>
        Meta(objectName, Namespace, Inputs.Map(labels));

    /// <summary>
    /// The metadata of an object in any namespace, or of a cluster-wide object if the namespace is null. The field
    /// manager has a fixed name. By default, the Kubernetes provider gives each Pulumi state another field manager, so
    /// a state that has adopted the object couldn't change or remove the fields that the lost state had set.
    /// </summary>
    public ObjectMetaArgs Meta(Input<string> name, Output<string>? ns, InputMap<string> labels)
    {
        var metadata = new ObjectMetaArgs
        {
            Name = name,
            Labels = Args.LabelsWith(labels),
            Annotations =
            {
                ["pulumi.com/patchFieldManager"] = DeclaredObject.FieldManager,
                // An update reverts what was changed with kubectl. The preflight refuses that where it loses writes.
                ["pulumi.com/patchForce"] = "true",
            },
        };
        if (ns is not null)
            metadata.Namespace = ns;
        return metadata;
    }

    /// <summary>These children wait for pods. Pulumi doesn't pass the timeouts of a component on to them.</summary>
    private ResourceTransformationResult? SetStartTimeout(ResourceTransformationArgs child)
    {
        if (child.Resource is not (Rollout or DataCheck or NfsCheck or Service or Deployment or StatefulSet))
            return null;
        child.Options.CustomTimeouts = new() { Create = Args.Pod.StartTimeout, Update = Args.Pod.StartTimeout };
        return new ResourceTransformationResult(child.Args, child.Options);
    }

    private ResourceTransformationResult? Collect(ResourceTransformationArgs child)
    {
        Children.Add(child.Resource);
        return null;
    }

    private sealed class OwnerRestorer(ComponentScope scope, Resource outer) : IDisposable
    {
        public void Dispose() => scope.Owner = outer;
    }
}
