using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>The exporters in the pods of Redis servers and Sentinels.</summary>
internal static class MonitoringParts
{
    private const string Volume = "socket";
    private const string LoginVolume = "exporter";

    /// <summary>
    /// Adds an exporter to the pod of a server, if monitoring is declared. It connects by a socket, so it needs no port
    /// and no certificate.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="pullPolicy">Whether nodes pull an image that they already have.</param>
    /// <param name="pod">The pod, whose first container runs the server.</param>
    /// <param name="server">The server's container.</param>
    public static void AddTo(MonitoredScope scope, Input<string> pullPolicy, PodSpecArgs pod, ContainerArgs server)
    {
        if (scope.Monitoring is not { } args)
            return;
        server.VolumeMounts.Add(Mount());
        pod.Containers.Add(Sidecar(args, pullPolicy));
        pod.Volumes.Add(scope.Logins.OfExporters(LoginVolume));
        pod.Volumes.Add(new VolumeArgs
        {
            Name = Volume,
            EmptyDir = new EmptyDirVolumeSourceArgs { Medium = "Memory", SizeLimit = "1Mi" },
        });
    }

    /// <summary>The liveness probe that restarts an exporter if it doesn't answer.</summary>
    public static ProbeArgs Health(int port, string path = "/health") =>
        ContainerParts.Probe(path, periodSeconds: 10, failureThreshold: 6, port);

    /// <summary>
    /// The exporter's container. It has no readiness probe, because a server can serve without it.
    /// </summary>
    private static ContainerArgs Sidecar(MonitoringArgs args, Input<string> pullPolicy) => new()
    {
        Name = "exporter",
        Image = args.Image,
        ImagePullPolicy = pullPolicy,
        Ports = { ContainerParts.Port(MonitoringDefaults.PortName, MonitoringDefaults.Port) },
        Env =
        {
            Variable("REDIS_ADDR", $"unix://{ExporterLogin.Socket}"),
            Variable("REDIS_USER", OwnUser.Exporter.Name),
            Variable("REDIS_PASSWORD_FILE", $"{Logins.Folder}/{ExporterLogin.File}"),
            // Otherwise it logs each time that it reads this file.
            Variable("REDIS_EXPORTER_LOG_LEVEL", "warn"),
            // The exporter's user has no permission for CONFIG GET, which reveals passwords.
            Variable("REDIS_EXPORTER_CONFIG_COMMAND", "-"),
            // With this endpoint, anyone could send the password to another server.
            Variable("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true"),
        },
        Resources = ContainerParts.Resources(args.Resources),
        VolumeMounts = { Mount(), Logins.Mount(LoginVolume) },
        SecurityContext = ContainerParts.Restricted(),
        // This path makes it read its password again, so a new one needs no restart.
        LivenessProbe = Health(MonitoringDefaults.Port, "/-/reload"),
    };

    private static VolumeMountArgs Mount() => new() { Name = Volume, MountPath = ExporterLogin.Folder };

    private static EnvVarArgs Variable(string name, string value) => new() { Name = name, Value = value };
}
