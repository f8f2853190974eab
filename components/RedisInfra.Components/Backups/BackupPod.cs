using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>The pods of backups and restores: the agent, with rclone and a temporary server as sidecars.</summary>
internal sealed class BackupPod
{
    private const string RestoreVolume = "restore";
    private const string RunVolume = "run";
    private const string ScratchVolume = BackupLayout.ScratchVolume;
    private const string TargetVolume = "target";
    private const string CaVolume = "target-ca";
    private const int GraceSeconds = 5;
    private const int DigestLength = 8;

    private readonly RedisScope _scope;
    private readonly RedisJobArgs _args;
    private readonly bool _hasStorage;

    /// <summary>Declares what the pods need: a ServiceAccount, a NetworkPolicy, and the PVC of an NFS export.</summary>
    /// <remarks>Without a target, the pods can only undo a flush.</remarks>
    public BackupPod(RedisScope scope, RedisJobArgs args, RedisBackupTarget? target, string role)
    {
        _scope = scope;
        _args = args;
        Name = scope.ObjectName(role);
        Labels = Components.Labels.ForJobs(scope.Name, role);
        _hasStorage = target is not null;
        Remote = target is null ? RcloneRemote.None : RcloneRemote.Create(target, nfs => DeclareExport(role, nfs));

        var metadata = scope.Meta(Name, Labels);
        metadata.Annotations = InputMap<string>.Merge(args.ServiceAccountAnnotations, metadata.Annotations);
        _ = new ServiceAccount(
            scope.ChildName($"{role}-account"),
            new ServiceAccountArgs { Metadata = metadata, AutomountServiceAccountToken = false },
            scope.Child());

        var policies = new NetworkPolicies(scope) { MayConnectAnywhere = _hasStorage && Remote.PvcName is null };
        policies.Declare(Name, selector: Labels);
    }

    /// <summary>The name of the ServiceAccount and the NetworkPolicy.</summary>
    public string Name { get; }

    public Dictionary<string, string> Labels { get; }

    /// <summary>What must exist before a pod can start.</summary>
    public IEnumerable<Output<JobNeed>> Needs => Remote.PvcName is { } pvc
        ? Secrets.Append(pvc.Apply(name => new JobNeed("PersistentVolumeClaim", name)))
        : Secrets;

    /// <summary>The Secrets that must exist before a pod can start.</summary>
    public IEnumerable<Output<JobNeed>> Secrets => _args.EncryptionSecretName is { } secret
        ? Remote.Needs.Append(secret.Apply(name => new JobNeed("Secret", name, BackupKey.Entry)))
        : Remote.Needs;

    /// <summary>The declared limits of the Jobs.</summary>
    public Output<JobLimits> Limits => Output.Tuple(BytesOf(_args.ScratchSize), BytesOf(_args.ScratchLimit)).Apply(
        bytes => new JobLimits { Timeout = _args.Timeout, ScratchSize = bytes.Item1, ScratchLimit = bytes.Item2 });

    private RcloneRemote Remote { get; }

    /// <summary>The settings that all commands have, for a folder of the backup storage.</summary>
    public Output<BackupSettings> SettingsOf(BackupSource source, Input<string> folder)
    {
        var remoteFolder = Output.Format($"{Remote.Root}/{folder}");
        var shownFolder = Output.Format($"{Remote.Location}/{folder}");
        return Output.Tuple(_scope.Namespace, source.Servers, _scope.Args.Image.ToOutput(), remoteFolder, shownFolder)
            .Apply(values =>
            {
                var (ns, servers, image, remote, location) = values;
                var deployment = $"{ns}/{_scope.Name}{source.Suffix}";
                return new BackupSettings(deployment, source.Topology, servers, image, remote, new(Last: 1))
                {
                    Place = location,
                    IsEncrypted = _args.EncryptionSecretName is not null,
                    Size = JobLimits.WithoutSnapshots,
                };
            });
    }

    public JobSpecArgs JobOf(
        BackupSource source, string command, Output<BackupSettings> settings, HostAliasArgs? alias = null)
    {
        var size = settings.Apply(known => known.Size!);
        var pod = PodBuilder.Spec(Name, GraceSeconds, _scope.Args);
        pod.RestartPolicy = "Never";
        pod.Volumes = Volumes(command, size);
        if (command == BackupLayout.RunCommand)
            pod.Volumes.Add(RecordOfRestore(_scope.ObjectName(RestoreJob.RoleOf(source.Pool))));
        if (_hasStorage)
            pod.InitContainers.Add(Rclone());
        pod.Containers.Add(Agent(command, settings));
        if (alias is not null)
            pod.HostAliases = alias;
        if (command is not (BackupLayout.RunCommand or BackupLayout.HoldCommand))
            pod.InitContainers.Add(TemporaryServer(source, command));
        if (command == BackupLayout.TestCommand)
            pod.InitContainers.Add(TestServer(source));

        InputMap<string> annotations = [];
        if (_scope.Args.Pod.StartTimeout is { } timeout)
            annotations.Add(TemplateAnnotation.StartTimeoutKey, $"{(int)timeout.TotalSeconds}");
        return new JobSpecArgs
        {
            ActiveDeadlineSeconds = size.Apply(known => (int)known.Deadline.TotalSeconds),
            // This retry is for a pod that is evicted. The agent retries all other failures by itself.
            BackoffLimit = 1,
            Template = PodBuilder.Template(_scope.Args, new(Labels.Concat(Remote.Labels)), annotations, pod),
        };
    }

    /// <summary>The user with which a command logs in at the servers; null if it connects to no server.</summary>
    private static SystemUser? UserOf(string command) => command switch
    {
        BackupLayout.RunCommand => SystemUser.Backup,
        BackupLayout.RestoreCommand => SystemUser.Restore,
        _ => null,
    };

    private static Output<long?> BytesOf(Input<string>? amount) =>
        amount?.AsQuantity().Apply(long? (known) => known.Bytes) ?? Output.Create<long?>(default(long?));

    private static Input<string> QuantityOf(Output<long> bytes) =>
        bytes.Apply(known => Quantity.Parse(JobSize.QuantityOf(known)).ToCanonicalString());

    /// <summary>
    /// Adds the disk space. The kubelet compares the sum of the limits of all containers with all that the pod has
    /// written, so one container declares it for the whole pod.
    /// </summary>
    private static ResourceRequirementsArgs WithDisk(ResourceRequirementsArgs resources, Output<JobSize> size)
    {
        resources.Requests.Add(JobSize.DiskResource, QuantityOf(size.Apply(known => known.DiskRequest)));
        resources.Limits.Add(JobSize.DiskResource, QuantityOf(size.Apply(known => known.DiskLimit)));
        return resources;
    }

    private static InputList<VolumeMountArgs> Mounts() =>
    [
        new VolumeMountArgs { Name = RunVolume, MountPath = PodLayout.RunFolder },
        new VolumeMountArgs { Name = ScratchVolume, MountPath = BackupLayout.Scratch },
    ];

    /// <summary>This Secret tells a backup that a restore is unfinished, and which backup it needs.</summary>
    private static VolumeArgs RecordOfRestore(string secret) => new()
    {
        Name = RestoreVolume,
        Secret = new SecretVolumeSourceArgs
        {
            SecretName = secret,
            DefaultMode = PodCredentials.ReadableByGroup,
            Optional = true,
        },
    };

    /// <summary>Only the CA is mounted: the same Secret may also have the private key of the server.</summary>
    private static VolumeArgs CaOfTarget(Input<string> secret) => new()
    {
        Name = CaVolume,
        Secret = new SecretVolumeSourceArgs
        {
            SecretName = secret,
            Items = { new KeyToPathArgs { Key = ServerTls.CaFile, Path = ServerTls.CaFile } },
        },
    };

    /// <summary>
    /// The NFS server and path of a PersistentVolume can't change, so each export gets a volume with its own name.
    /// </summary>
    private Output<string> DeclareExport(string prefix, RedisBackupTarget.Nfs nfs)
    {
        var export = new RedisStorage.Nfs { Server = nfs.Server, Path = nfs.Path };
        var pvc = NfsExport.Location(export).Apply(location => $"{Name}-{Naming.Digest(location, DigestLength)}");
        _ = new NfsVolume(_scope, $"{prefix}-export", export, new NfsPair(pvc, pvc, Labels));
        return pvc;
    }

    private ContainerArgs Agent(string command, Output<BackupSettings> settings)
    {
        var mounts = Mounts();
        if (UserOf(command) is not null)
            mounts.Add(PodCredentials.Mount());
        if (command == BackupLayout.RunCommand)
        {
            mounts.Add(
                new VolumeMountArgs { Name = RestoreVolume, MountPath = RestoreSecret.Folder, ReadOnly = true });
        }

        if (_args.EncryptionSecretName is not null)
        {
            mounts.Add(
                new VolumeMountArgs { Name = BackupKey.Entry, MountPath = BackupLayout.KeyFolder, ReadOnly = true });
        }

        var pod = new AgentPod(_scope, _args.EffectiveResources)
        {
            AgentResources = _args.EffectiveResources,
            Variables = BackupLayout.Runtime,
        };
        var agent = pod.Container(PodLayout.Agent, mounts, command);
        agent.Resources = WithDisk(
            ContainerBuilder.Resources(_args.EffectiveResources), settings.Apply(known => known.Size!));
        agent.Env.Add(new EnvVarArgs { Name = BackupLayout.Settings, Value = settings.Apply(Document.Write) });
        return agent;
    }

    /// <summary>
    /// Only this container gets the credentials of the backup storage, and it gets no password of the servers.
    /// </summary>
    private ContainerArgs Rclone()
    {
        var rclone = Sidecar(BackupLayout.Rclone, "rclone", _args.Image, _args.EffectiveResources);
        rclone.Args = BackupLayout.RcloneArguments.ToArray();
        rclone.Env = Remote.Variables.Append(new() { Name = "TMPDIR", Value = BackupLayout.Scratch }).ToArray();
        if (Remote.PvcName is not null)
            rclone.VolumeMounts.Add(new VolumeMountArgs { Name = TargetVolume, MountPath = RcloneRemote.Mount });
        if (Remote.CaSecret is not null)
        {
            rclone.VolumeMounts.Add(
                new VolumeMountArgs { Name = CaVolume, MountPath = RcloneRemote.CaFolder, ReadOnly = true });
        }

        return rclone;
    }

    /// <summary>
    /// The server that loads the files. The plan command loads no files, so its server needs little memory.
    /// </summary>
    private ContainerArgs TemporaryServer(BackupSource source, string command)
    {
        var resources =
            command == BackupLayout.PlanCommand ? _args.EffectiveResources : source.Server.Args.EffectiveResources;
        if (command == BackupLayout.TestCommand)
        {
            var memory = RestoreSettings.TestMemoryOf(_scope, source).Apply(known => known.TemporaryServer);
            resources = resources with { Memory = memory };
        }

        var server = Sidecar(BackupLayout.Server, _scope.Args.Engine.Program(), _scope.Args.Image, resources);
        server.Args = source.LoadArguments.Apply(more => BackupLayout.ServerArguments.Concat(more).ToArray());
        return server;
    }

    /// <summary>The server into which a test restores. It has the limits of the deployment's servers.</summary>
    private ContainerArgs TestServer(BackupSource source)
    {
        var declared = source.Server.Args.EffectiveResources;
        var server = Sidecar(BackupLayout.TestServer, _scope.Args.Engine.Program(), _scope.Args.Image, declared);
        var arguments = BackupLayout.TestServerArguments(RestoreTestSpec.DefaultPort, source.Topology);
        server.Args = Output.Tuple(source.LoadArguments, _scope.Args.Image.Apply(PlainBusArguments))
            .Apply(more => arguments.Concat(more.Item1).Concat(more.Item2).ToArray());
        var request = RestoreSettings.TestMemoryOf(_scope, source).Apply(known => known.TestServerRequest);
        server.Resources = ContainerBuilder.Resources(declared, request);
        return server;
    }

    /// <summary>
    /// Since 8.12, Redis needs this consent to a cluster bus without TLS. The test server's bus only listens on
    /// loopback. No agent starts that server, so the image's tag has to tell its version.
    /// </summary>
    internal static string[] PlainBusArguments(string image) =>
        ServerVersion.OfImage(image) is { IsValkey: false } version && version.IsAtLeast(8, 12)
            ? ["--cluster-bus-port-protected-mode", "no"]
            : [];

    private ContainerArgs Sidecar(string name, string program, Input<string> image, ContainerResources resources) =>
        new()
        {
            Name = name,
            Image = image,
            ImagePullPolicy = $"{_scope.Args.ImagePullPolicy}",
            Command = program,
            RestartPolicy = "Always",
            Resources = ContainerBuilder.Resources(resources),
            VolumeMounts = Mounts(),
            SecurityContext = ContainerBuilder.Restricted(),
        };

    private InputList<VolumeArgs> Volumes(string command, Output<JobSize> size)
    {
        InputList<VolumeArgs> volumes = [PodBuilder.RunVolume(), AgentFiles.Volume(_scope), Scratch(command, size)];
        if (UserOf(command) is { } user)
            volumes.Add(_scope.Credentials.VolumeForJob(user));
        if (Remote.PvcName is { } pvc)
            volumes.Add(VolumeBuilder.FromPvc(TargetVolume, pvc));
        if (Remote.CaSecret is { } ca)
            volumes.Add(CaOfTarget(ca));
        if (_args.EncryptionSecretName is { } secret)
        {
            volumes.Add(new VolumeArgs
            {
                Name = BackupKey.Entry,
                Secret =
                    new SecretVolumeSourceArgs { SecretName = secret, DefaultMode = PodCredentials.ReadableByGroup },
            });
        }

        return volumes;
    }

    private VolumeArgs Scratch(string command, Output<JobSize> size)
    {
        // These commands download no snapshots.
        if (_args.ScratchSize is null || command is BackupLayout.PlanCommand or BackupLayout.HoldCommand)
        {
            var limit = QuantityOf(size.Apply(known => known.DiskLimit));
            return VolumeBuilder.Folder(ScratchVolume, new RedisStorage.Ephemeral { SizeLimit = limit });
        }

        var pvc = new PersistentVolumeClaimTemplateArgs
        {
            Spec = VolumeBuilder.PvcSpec("ReadWriteOnce", _args.ScratchSize, _args.ScratchStorageClass),
        };
        return new VolumeArgs
        {
            Name = ScratchVolume,
            Ephemeral = new EphemeralVolumeSourceArgs { VolumeClaimTemplate = pvc },
        };
    }
}
