using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Agents;

namespace RedisInfra.Components;

/// <summary>The pod of a Redis server with an agent. The server's image needs nothing but redis-server.</summary>
/// <param name="Scope">The component's scope.</param>
/// <param name="Args">The component's arguments.</param>
/// <param name="Agent">The agent's arguments.</param>
/// <param name="Image">The server's image.</param>
/// <param name="Server">The server's arguments.</param>
internal sealed record AgentPod(
    ComponentScope Scope, ComponentArgs Args, RedisAgentArgs Agent, Input<string> Image, IRedisServer Server)
{
    private const string ExportPath = "/export";

    /// <summary>Settings that the runtime only reads from its environment. Together they halve its memory.</summary>
    public static IReadOnlyList<(string Name, string Value)> Runtime { get; } =
    [
        ("DOTNET_EnableDiagnostics", "0"), ("DOTNET_GCgen0size", "40000"), ("DOTNET_JitHostMaxSlabCache", "0"),
        ("DOTNET_PROCESSOR_COUNT", "1"), ("MALLOC_ARENA_MAX", "1"),
    ];

    /// <summary>The spec, without the volumes for access and data.</summary>
    /// <param name="graceSeconds">The time that the pod has to stop.</param>
    /// <param name="placement">The rules that spread the pods.</param>
    /// <param name="config">The files of the pod.</param>
    /// <param name="data">The mount of the data.</param>
    /// <param name="folder">The name of the server's folder on an NFS export.</param>
    public PodSpecArgs Spec(
        int graceSeconds, Placement placement, VersionedConfig config, VolumeMountArgs data, string folder)
    {
        var server = ServerContainer.Of(Image, Args.ImagePullPolicy, Server.Resources, data);
        server.Command = new() { "redis-server", PodLayout.Config };
        // Two failures, so that the agent can be replaced in between.
        server.ReadinessProbe = ContainerParts.Probe(PodLayout.ReadyPath, periodSeconds: 2, failureThreshold: 2);
        server.TerminationMessagePolicy = "FallbackToLogsOnError";

        var spec = PodParts.Spec(Scope, Args, graceSeconds, placement, config, volumes: [], server);
        // The agent finds the server's process, and the modules in its image.
        spec.ShareProcessNamespace = true;
        spec.Volumes.Add(new VolumeArgs
        {
            Name = PodLayout.Agent,
            ConfigMap = new ConfigMapVolumeSourceArgs
            {
                Name = AgentFiles.NameOf(Scope),
                DefaultMode = PodParts.ReadableByAll,
            },
        });
        if (Server.Storage is RedisStorage.Nfs nfs)
            spec.InitContainers.Add(Folder(nfs, folder));
        spec.InitContainers.Add(Sidecar(data));
        return spec;
    }

    /// <summary>A native sidecar: it starts before the server, and ends after it.</summary>
    private ContainerArgs Sidecar(VolumeMountArgs data)
    {
        var agent = Container(PodLayout.Agent, PodParts.Mounts(Logins.Mount(), data), PodLayout.ServerCommand);
        agent.RestartPolicy = "Always";
        if (Agent.HangTimeout is { } time)
            agent.Env.Add(new EnvVarArgs { Name = PodLayout.HangTimeout, Value = $"{(int)time.TotalSeconds}" });
        agent.StartupProbe = ContainerParts.Probe(PodLayout.LivePath, periodSeconds: 1, failureThreshold: 120);
        agent.LivenessProbe = ContainerParts.Probe(PodLayout.LivePath, periodSeconds: 20, failureThreshold: 3);
        return agent;
    }

    /// <inheritdoc cref="NfsFolder"/>
    private ContainerArgs Folder(RedisStorage.Nfs nfs, string folder)
    {
        var isShared = nfs.Exports == NfsExports.Shared;
        var export = new VolumeMountArgs { Name = VolumeParts.DataVolume, MountPath = ExportPath };
        return Container(
            PodLayout.FolderCommand, new() { export }, PodLayout.FolderCommand, ExportPath, isShared ? folder : "",
            isShared ? NfsExport.Place(nfs) : NfsExport.Place(nfs, folder));
    }

    private ContainerArgs Container(string name, InputList<VolumeMountArgs> mounts, params Input<string>[] arguments)
    {
        mounts.Add(new VolumeMountArgs { Name = PodLayout.Agent, MountPath = PodLayout.AgentFolder, ReadOnly = true });
        var container = new ContainerArgs
        {
            Name = name,
            Image = Agent.Image,
            ImagePullPolicy = Args.ImagePullPolicy,
            Command = { "dotnet", $"{PodLayout.AgentFolder}/{PodLayout.AgentProgram}" },
            Env = { ContainerParts.FromField("POD_NAME", "metadata.name") },
            Resources = Resources(),
            VolumeMounts = mounts,
            SecurityContext = ContainerParts.Restricted(),
            TerminationMessagePolicy = "FallbackToLogsOnError",
        };
        foreach (var (variable, value) in Runtime)
            container.Env.Add(new EnvVarArgs { Name = variable, Value = value });
        foreach (var argument in arguments)
            container.Args.Add(argument);
        return container;
    }

    /// <summary>A namespace that demands a CPU limit of the server demands one of every container.</summary>
    private ResourceRequirementsArgs Resources()
    {
        var (own, usual) = (Agent.Resources, Quantity.Millicores(200));
        return ContainerParts.Resources(own.CpuLimit is not null || Server.Resources.CpuLimit is null ? own : new()
        {
            Memory = own.Memory,
            Cpu = own.Cpu,
            CpuLimit = own.Cpu.Apply(cpu => cpu.CompareTo(usual) > 0 ? cpu : usual),
        });
    }
}
