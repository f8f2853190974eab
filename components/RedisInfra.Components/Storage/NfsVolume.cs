using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// An NFS export as a static PersistentVolume and its PVC, for any workload. The two name each other, so nothing else
/// can bind them. Deleting this component never deletes files.
/// </summary>
public sealed class NfsVolume : ComponentResource
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:NfsVolume";

    /// <summary>Declares the PersistentVolume and the PVC.</summary>
    /// <param name="name">The Pulumi name, and the default of <see cref="NfsVolumeArgs.Name"/>.</param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public NfsVolume(string name, NfsVolumeArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var common = new CommonArgs { Name = args.Name, Namespace = args.Namespace, Labels = args.Labels };
        var scope = new OwnScope(common, this.AcceptArguments(Check(name, args), common, options));
        var pair = new NfsPair(scope.Name, scope.Name, Labels.ForNfsVolume(scope.Name)) { IsChecked = false };
        var (volume, pvc) = NfsExport.Create(scope, name, args.Export(), pair, scope.ProtectedChild);
        Objects = [volume, pvc];
        scope.Inventory.Complete(scope.Namespace);

        Namespace = scope.Namespace.After(pvc.Urn);
        PvcName = Namespace.Apply(_ => scope.Name);
        Storage = args.Export(PvcName);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>Declares an export of another component.</summary>
    /// <param name="scope">The scope of that component.</param>
    /// <param name="role">The role of the volume among that component's children.</param>
    /// <param name="nfs">The export.</param>
    /// <param name="pair">The names and labels of the objects.</param>
    internal NfsVolume(ComponentScope scope, string role, RedisStorage.Nfs nfs, NfsPair pair)
        // A scale-in removes the exports of members, so they aren't protected with their component.
        : base(Token, scope.ChildName(role), new ComponentResourceOptions { Parent = scope.Owner, Protect = false })
    {
        using var children = scope.Within(this);
        var (volume, pvc) = NfsExport.Create(scope, GetResourceName(), nfs, pair, scope.Child);
        Objects = [volume, pvc];
        Storage = nfs;
        RegisterOutputs(new Dictionary<string, object?>());
    }

    /// <summary>The namespace of the PVC.</summary>
    [Output("namespace")]
    public Output<string> Namespace { get; private set; } = null!;

    /// <summary>The name of the PVC, for the volume of a pod. A resource that uses it waits for the PVC.</summary>
    [Output("pvcName")]
    public Output<string> PvcName { get; private set; } = null!;

    /// <summary>
    /// This volume as the <see cref="RedisServerArgs.Storage"/> of one deployment in the same namespace. Each server
    /// gets a folder with the name of its pod. <c>status</c> warns if other pods mount the PVC, too.
    /// </summary>
    public RedisStorage Storage { get; }

    /// <summary>The PersistentVolume and the PVC.</summary>
    internal IReadOnlyList<Resource> Objects { get; }

    internal static Violations Check(string resourceName, NfsVolumeArgs args)
    {
        var violations = new Violations($"{nameof(NfsVolume)} \"{resourceName}\"");
        var name = args.Name ?? resourceName;
        if (!Naming.IsLabel(name))
            violations.AddInvalidName(argument: null, name, "It has up to 63 lower-case letters, digits and hyphens.");
        RedisPodRules.CheckNamespaceAndLabels(args.Namespace, args.Labels, violations);
        StorageRules.Check(prefix: "", args.Export(), violations);
        return violations;
    }

    private sealed class CommonArgs : RedisInfraArgs
    {
        internal override Input<string>? DeclaredPassword => null;

        internal override int GraceSeconds => 0;
    }

    private sealed class OwnScope(RedisInfraArgs args, ComponentTarget target) : ComponentScope(target)
    {
        public override RedisInfraArgs Args => args;
    }
}
