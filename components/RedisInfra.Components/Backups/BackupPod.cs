using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>The pods of backups and restores: the agent, with rclone and a temporary server as sidecars.</summary>
internal sealed class BackupPod
{
    private const string KeyEntry = "key", Run = "run", Scratch = "scratch", Target = "target";
    private const int GraceSeconds = 5, DigestLength = 8;

    private readonly RedisScope _scope;
    private readonly ComponentArgs _component;
    private readonly RedisAgentArgs _agent;
    private readonly RedisJobArgs _args;

    /// <summary>Declares what the pods need: a ServiceAccount, a NetworkPolicy, and the claim of an export.</summary>
    public BackupPod(
        RedisScope scope, ComponentArgs component, RedisAgentArgs agent, RedisJobArgs args,
        RedisBackupTarget target, string role)
    {
        (_scope, _component, _agent, _args) = (scope, component, agent, args);
        (Name, Labels) = (scope.ChildName(role), Components.Labels.OfJobs(scope.Name, role));
        Remote = RcloneRemote.Create(target, nfs => DeclareExport(role, nfs));
        var metadata = scope.Meta(Name, Labels);
        metadata.Annotations = InputMap<string>.Merge(args.ServiceAccountAnnotations, metadata.Annotations);
        _ = new ServiceAccount(
            $"{Name}-account", new ServiceAccountArgs { Metadata = metadata, AutomountServiceAccountToken = false },
            scope.Child());
        new NetworkPolicies(scope, component) { MayConnectAnywhere = Remote.Claim is null }.Declare(
            $"{role}-policy", Name, Labels, Labels);
    }

    /// <summary>The name of the ServiceAccount and the NetworkPolicy.</summary>
    public string Name { get; }

    public Dictionary<string, string> Labels { get; }

    /// <summary>What must exist before a pod can start.</summary>
    public IEnumerable<Output<JobNeed>> Needs => Remote.Claim is { } claim
        ? Secrets.Append(claim.Apply(name => new JobNeed("PersistentVolumeClaim", name)))
        : Secrets;

    /// <summary>The Secrets among these.</summary>
    public IEnumerable<Output<JobNeed>> Secrets => _args.EncryptionSecret is { } secret
        ? Remote.Needs.Append(secret.Apply(name => new JobNeed("Secret", name, KeyEntry)))
        : Remote.Needs;

    private RcloneRemote Remote { get; }

    /// <summary>The settings that all commands have, for a folder of the target.</summary>
    public Output<BackupSettings> SettingsOf(BackupSource source, Input<string> folder) => Output.Tuple(
        _scope.Namespace, source.Servers, source.Server.Image.ToOutput(), Output.Format($"{Remote.Root}/{folder}"),
        Output.Format($"{Remote.Place}/{folder}")).Apply(values => new BackupSettings(
            $"{values.Item1}/{_scope.Name}{source.Suffix}", source.Topology, values.Item2, values.Item3, values.Item4,
            new(Last: 1))
        {
            Place = values.Item5,
            IsEncrypted = _args.EncryptionSecret is not null,
        });

    public JobSpecArgs JobOf(
        BackupSource source, string command, Output<BackupSettings> settings, HostAliasArgs? alias = null)
    {
        var pod = PodBuilder.Spec(Name, GraceSeconds, _component);
        pod.RestartPolicy = "Never";
        pod.Volumes = Volumes(command);
        pod.InitContainers.Add(Rclone());
        pod.Containers.Add(AgentOf(command, settings));
        if (alias is not null)
            pod.HostAliases = alias;
        if (command != BackupLayout.RunCommand)
        {
            // The agent finds the modules in the server's image.
            pod.ShareProcessNamespace = true;
            var resources = command == BackupLayout.PlanCommand ? _args.Resources : source.Resources;
            var server = Sidecar(BackupLayout.Server, source.Server.Engine.Program(), source.Server.Image, resources);
            server.Args = source.Arguments.Apply(own => BackupLayout.ServerArguments.Concat(own).ToArray());
            pod.InitContainers.Add(server);
        }

        return new JobSpecArgs
        {
            ActiveDeadlineSeconds = (int)_args.Timeout.TotalSeconds,
            // For a pod that is evicted. The agent repeats all else by itself.
            BackoffLimit = 1,
            Template = PodBuilder.Template(_component.Pod, new(Labels.Concat(Remote.Labels)), [], pod),
        };
    }

    /// <summary>The user with which a command logs in at the servers; null if it connects to none.</summary>
    private static SystemUser? UserOf(string command) => command switch
    {
        BackupLayout.RunCommand => SystemUser.Backup,
        BackupLayout.RestoreCommand => SystemUser.Restore,
        _ => null,
    };

    private static InputList<VolumeMountArgs> Mounts() =>
    [
        new VolumeMountArgs { Name = Run, MountPath = PodLayout.RunFolder },
        new VolumeMountArgs { Name = Scratch, MountPath = BackupLayout.Scratch },
    ];

    /// <summary>A volume can't get another server or path, so each export has a volume with its own name.</summary>
    private string DeclareExport(string prefix, RedisBackupTarget.Nfs nfs)
    {
        var role = $"{prefix}-{Naming.Digest($"{nfs.Server}:{nfs.Path}", DigestLength)}";
        NfsExport.Create(
            _scope, new RedisStorage.Nfs { Server = nfs.Server, Path = nfs.Path },
            NfsPair.Shared($"{role}-", _scope.ChildName(role), Labels));
        return _scope.ChildName(role);
    }

    private ContainerArgs AgentOf(string command, Output<BackupSettings> settings)
    {
        var mounts = Mounts();
        if (UserOf(command) is not null)
            mounts.Add(PodCredentials.Mount());
        if (_args.EncryptionSecret is not null)
            mounts.Add(new VolumeMountArgs { Name = KeyEntry, MountPath = BackupLayout.KeyFolder, ReadOnly = true });
        var own = new RedisAgentArgs { Image = _agent.Image, Resources = _args.Resources };
        var agent = new AgentPod(_scope, _component, own, _args.Resources) { Variables = BackupLayout.Runtime }
            .Container(PodLayout.Agent, mounts, command);
        agent.Env.Add(new EnvVarArgs { Name = BackupLayout.Settings, Value = settings.Apply(BackupJson.Line) });
        return agent;
    }

    /// <summary>Only this container has the credentials of the target, and it has none of the servers.</summary>
    private ContainerArgs Rclone()
    {
        var rclone = Sidecar("rclone", "rclone", _args.Image, _args.Resources);
        rclone.Args = BackupLayout.RcloneArguments.ToArray();
        rclone.Env = Remote.Variables.Append(new() { Name = "TMPDIR", Value = BackupLayout.Scratch }).ToArray();
        if (Remote.Claim is not null)
            rclone.VolumeMounts.Add(new VolumeMountArgs { Name = Target, MountPath = RcloneRemote.Mount });
        return rclone;
    }

    private ContainerArgs Sidecar(string name, string program, Input<string> image, RedisResourcesArgs resources) =>
        new()
        {
            Name = name,
            Image = image,
            ImagePullPolicy = _component.ImagePullPolicy,
            Command = program,
            RestartPolicy = "Always",
            Resources = ContainerBuilder.Resources(resources),
            VolumeMounts = Mounts(),
            SecurityContext = ContainerBuilder.Restricted(),
        };

    private InputList<VolumeArgs> Volumes(string command)
    {
        InputList<VolumeArgs> volumes =
        [
            PodBuilder.RunVolume(), AgentFiles.Volume(_scope),
            // A plan downloads no snapshots.
            _args.ScratchSize is null || command == BackupLayout.PlanCommand
                ? VolumeBuilder.Folder(Scratch, new()) : new VolumeArgs
            {
                Name = Scratch,
                Ephemeral = new EphemeralVolumeSourceArgs
                {
                    VolumeClaimTemplate = new PersistentVolumeClaimTemplateArgs
                    {
                        Spec = VolumeBuilder.ClaimSpec("ReadWriteOnce", _args.ScratchSize, _args.ScratchStorageClass),
                    },
                },
            },
        ];
        if (UserOf(command) is { } user)
            volumes.Add(_scope.Credentials.OfJobs(user));
        if (Remote.Claim is { } claim)
            volumes.Add(VolumeBuilder.Claimed(Target, claim));
        if (_args.EncryptionSecret is { } secret)
        {
            volumes.Add(new VolumeArgs
            {
                Name = KeyEntry,
                Secret =
                    new SecretVolumeSourceArgs { SecretName = secret, DefaultMode = PodCredentials.ReadableByGroup },
            });
        }

        return volumes;
    }
}
