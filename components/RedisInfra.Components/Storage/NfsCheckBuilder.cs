using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>Collects the NFS exports of a component, and declares its <see cref="NfsCheck"/>.</summary>
internal sealed class NfsCheckBuilder(ComponentScope scope, PreflightArgs needs)
{
    private readonly List<Output<DeclaredExport>> _exports = [];
    private ContainerResources? _resources;

    /// <summary>
    /// Whether the check is also declared without exports. A component whose exports can be removed needs that,
    /// because the state of the check names their folders.
    /// </summary>
    public bool IsAlwaysDeclared { get; set; }

    /// <summary>Adds the storage of servers, if it is on NFS.</summary>
    /// <param name="prefix">The text before "Storage" in the argument's path.</param>
    /// <param name="storage">The storage.</param>
    /// <param name="folders">The names of the servers' folders.</param>
    /// <param name="resources">The memory and CPU of the servers.</param>
    /// <param name="pool">
    /// For a pool: the first part of the names of its pods, and the <see cref="FolderOwnership.Group"/> of each
    /// workload.
    /// </param>
    /// <param name="key">The storage, as one of the <see cref="ImmutableKeys"/>.</param>
    public void AddStorage(
        string prefix, RedisStorage storage, IEnumerable<string> folders, ContainerResources resources,
        (string Name, IEnumerable<string> Groups)? pool = null, string key = ImmutableKeys.Storage)
    {
        if (storage is not RedisStorage.Nfs nfs)
            return;

        Add($"{prefix}Storage", nfs, folders);
        _resources ??= resources;
        var (name, groups) = pool ?? (scope.Name, [scope.Name]);
        var use = new NfsUse(key, $"{name}-", [.. groups.Select(group => new FolderOwnership(group).SecretName)]);
        needs.Nfs ??= new();
        needs.Nfs.Add(SpecJson.Write(use));
    }

    /// <summary>Adds the target of backups, if it is on NFS. It is only mounted: the BackupCheck writes.</summary>
    public void AddBackups(RedisBackupTarget target)
    {
        if (target is RedisBackupTarget.Nfs nfs)
            Add("Backups.To", new RedisStorage.Nfs { Server = nfs.Server, Path = nfs.Path }, folders: []);
    }

    /// <summary>Declares the check; null if the component needs none.</summary>
    public NfsCheck? Declare(Preflight preflight)
    {
        if (_exports.Count == 0 && !IsAlwaysDeclared)
            return null;

        var spec = Output.All(_exports).Apply(exports => new NfsCheckSpec(scope.Subject, exports));
        var args = new NfsCheck.Args(spec) { Kubernetes = scope.Kubernetes };
        if (_exports.Count > 0)
            args.Template = Template();
        return new NfsCheck(scope.ChildName(PodLayout.NfsCheckCommand), args, scope.Child(preflight));
    }

    private void Add(string argument, RedisStorage.Nfs nfs, IEnumerable<string> folders)
    {
        var size = Inputs.Text(nfs.Size.AsQuantity())!.ToOutput();
        var values = Output.Tuple(nfs.Server.ToOutput(), nfs.Path.ToOutput(), size, nfs.MountOptions.ToOutput());
        _exports.Add(values.Apply(known => new DeclaredExport(argument, known.Item1, known.Item2, known.Item3)
        {
            IsPerMember = nfs.ExportPerMember,
            MountOptions = known.Item4,
            Folders = [.. folders],
        }));
    }

    /// <summary>A pod with only the agent. It has the user of the servers, and may run on the same nodes.</summary>
    private PodTemplateSpecArgs Template()
    {
        var name = scope.ObjectName(PodLayout.NfsCheckCommand);
        var pod = scope.Args.Pod;
        // The component's own ServiceAccount doesn't exist yet.
        var spec = PodBuilder.Spec(pod.ServiceAccount ?? "default", graceSeconds: 0, scope.Args);
        var agent = new AgentPod(scope, _resources ?? scope.Args.Agent.EffectiveResources);
        spec.Containers.Add(agent.Container(PodLayout.NfsCheckCommand, [], PodLayout.NfsCheckCommand));
        var program = new SecretVolumeSourceArgs { SecretName = name, DefaultMode = PodBuilder.ReadableByAll };
        spec.Volumes.Add(new VolumeArgs { Name = PodLayout.Agent, Secret = program });

        // The sidecar of a service mesh would keep the pod from ending.
        var labels = Labels.Create(name, PodLayout.NfsCheckCommand);
        labels["sidecar.istio.io/inject"] = "false";
        return PodBuilder.Template(scope.Args, labels, new() { ["linkerd.io/inject"] = "disabled" }, spec);
    }
}
