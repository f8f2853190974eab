using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>The pods of backups and test restores: the agent, with rclone and a temporary server as sidecars.</summary>
internal sealed record BackupPod(
    MonitoredScope Scope, ComponentArgs Component, RedisAgentArgs Agent, RedisBackupArgs Args, RcloneRemote Remote)
{
    /// <summary>The entry of the Secret with the encryption key.</summary>
    public const string KeyEntry = "key";

    private const int GraceSeconds = 5;
    private const string Run = "run", Scratch = "scratch", Target = "target";

    /// <summary>The name of the ServiceAccount and the NetworkPolicy.</summary>
    public string Name => Scope.ChildName(BackupLayout.Role);

    public Dictionary<string, string> Labels => Components.Labels.OfBackups(Scope.Name);

    public JobSpecArgs JobOf(BackupSource source, string command)
    {
        var pod = PodParts.Spec(Name, GraceSeconds, Component);
        pod.RestartPolicy = "Never";
        pod.Volumes = Volumes();
        pod.InitContainers.Add(Rclone());
        pod.Containers.Add(AgentOf(source, command));
        if (command == BackupLayout.TestCommand)
        {
            // The agent finds the modules in the server's image.
            pod.ShareProcessNamespace = true;
            var server = Sidecar("server", "redis-server", source.Image, source.Resources);
            server.Args = source.Arguments.Apply(own => BackupLayout.ServerArguments.Concat(own).ToArray());
            pod.InitContainers.Add(server);
        }

        return new JobSpecArgs
        {
            ActiveDeadlineSeconds = (int)Args.Timeout.TotalSeconds,
            // For a pod that is evicted. The agent repeats all else by itself.
            BackoffLimit = 1,
            Template = PodParts.Template(Component.Pod, new(Labels.Concat(Remote.Labels)), [], pod),
        };
    }

    private static InputList<VolumeMountArgs> Mounts() =>
    [
        new VolumeMountArgs { Name = Run, MountPath = PodLayout.RunFolder },
        new VolumeMountArgs { Name = Scratch, MountPath = BackupLayout.Scratch },
    ];

    private Output<string> SettingsOf(BackupSource source)
    {
        var (keep, pool) = (Args.Keep, source.Pool is var (name, _) ? $"/{name}" : "");
        var folder = (Args.To.Folder ?? Scope.Name).Apply(path => path + pool);
        return Output.Tuple(
            Scope.Namespace, source.Servers, source.Image.ToOutput(), Output.Format($"{Remote.Root}/{folder}"),
            Output.Format($"{Remote.Place}/{folder}"), source.Consent).Apply(values => BackupJson.Line(
            new BackupSettings(
                $"{values.Item1}/{Scope.Name}{pool}", source.Topology, values.Item2, values.Item3, values.Item4,
                new(keep.Last, keep.Daily, keep.Weekly, keep.Monthly))
            {
                Place = values.Item5,
                IsEncrypted = Args.EncryptionSecret is not null,
                Ring = source.Pool?.Ring ?? "",
                Consent = values.Item6,
            }));
    }

    private ContainerArgs AgentOf(BackupSource source, string command)
    {
        var mounts = Mounts();
        if (command == BackupLayout.RunCommand)
            mounts.Add(Logins.Mount());
        if (Args.EncryptionSecret is not null)
            mounts.Add(new VolumeMountArgs { Name = KeyEntry, MountPath = BackupLayout.KeyFolder, ReadOnly = true });
        var own = new RedisAgentArgs { Image = Agent.Image, Resources = Args.Resources };
        var agent = new AgentPod(Scope, Component, own, Args.Resources).Container(PodLayout.Agent, mounts, command);
        agent.Env.Add(new EnvVarArgs { Name = BackupLayout.Settings, Value = SettingsOf(source) });
        return agent;
    }

    /// <summary>Only this container has the credentials of the target, and it has none of the servers.</summary>
    private ContainerArgs Rclone()
    {
        var rclone = Sidecar("rclone", "rclone", Args.Image, Args.Resources);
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
            ImagePullPolicy = Component.ImagePullPolicy,
            Command = program,
            RestartPolicy = "Always",
            Resources = ContainerParts.Resources(resources),
            VolumeMounts = Mounts(),
            SecurityContext = ContainerParts.Restricted(),
        };

    private InputList<VolumeArgs> Volumes()
    {
        InputList<VolumeArgs> volumes =
        [
            PodParts.RunVolume(), AgentFiles.Volume(Scope), Scope.Logins.OfBackups(),
            Args.ScratchSize is null ? VolumeParts.Folder(Scratch, new()) : new VolumeArgs
            {
                Name = Scratch,
                Ephemeral = new EphemeralVolumeSourceArgs
                {
                    VolumeClaimTemplate = new PersistentVolumeClaimTemplateArgs
                    {
                        Spec = VolumeParts.ClaimSpec("ReadWriteOnce", Args.ScratchSize, Args.ScratchStorageClass),
                    },
                },
            },
        ];
        if (Remote.Claim is { } claim)
            volumes.Add(VolumeParts.Claimed(Target, claim));
        if (Args.EncryptionSecret is { } secret)
        {
            volumes.Add(new VolumeArgs
            {
                Name = KeyEntry,
                Secret = new SecretVolumeSourceArgs { SecretName = secret, DefaultMode = Logins.ReadableByGroup },
            });
        }

        return volumes;
    }
}
