using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using KubernetesDeployment = Pulumi.Kubernetes.Apps.V1.Deployment;
using StatefulSet = Pulumi.Kubernetes.Apps.V1.StatefulSet;

namespace RedisInfra.Components;

/// <summary>
/// Declares redis_exporter, which reads the metrics of all Redis servers and Sentinels of a component. It has a pod of
/// its own, because a pod isn't ready while one of its containers is down. Nothing waits for it (ADR 0025).
/// </summary>
internal static class Exporter
{
    /// <summary>The suffix in the names of its objects, after the component's name.</summary>
    public const string Role = "exporter";

    private const int GraceSeconds = 5;
    private const int DigestLength = 12;
    private const string Volume = "files";
    private const string Passwords = "passwords.json";

    /// <summary>
    /// The route by which the exporter reaches pods that have DNS names in the domain of a headless Service.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="pods">The names of the pods.</param>
    /// <param name="domain">The domain of the pods' headless Service.</param>
    /// <param name="port">The pods' port without TLS.</param>
    public static ExporterRoute Route(
        RedisScope scope, IEnumerable<string> pods, Output<string> domain, int port = ServerDefaults.Port) =>
        Route(scope, domain.Apply(name => $"{ExporterRoute.PodNamePlaceholder}.{name}"), port) with { Pods = pods };

    /// <summary>The route by which the exporter reaches the single server of a component at the given host.</summary>
    public static ExporterRoute Route(RedisScope scope, Output<string> host, int port = ServerDefaults.Port)
    {
        var ports = scope.Credentials.Ports;
        var address = host.Apply(name => $"{(ports.HasTls ? "rediss" : "redis")}://{name}:{ports.ClientPort(port)}");
        return new ExporterRoute(address) { Pods = [scope.Name] };
    }

    /// <summary>Declares the exporter's Deployment, Secret, Service and NetworkPolicy, if anything needs it.</summary>
    public static void Declare(RedisScope scope, MonitoringSpec monitoring)
    {
        var routes = monitoring.Sources.Select(source => source.Route).OfType<ExporterRoute>().ToList();
        if (routes.Count == 0)
            return;

        var addresses = Output.All(routes.SelectMany(route => route.Pods.Select(route.AddressOf)));
        var content = Output.Tuple(addresses, scope.Credentials.PasswordOf(SystemUser.Exporter)).Apply(pair =>
            ImmutableDictionary<string, string>.Empty.Add(Passwords, PasswordsOf(pair.Item1, pair.Item2)));
        // A change restarts the pod. The passwords are long and random, so the digest reveals nothing.
        var digest = Inputs.Text((InputMap<string>)content).Apply(text => Naming.Digest(text, DigestLength));
        var annotations = new InputMap<string> { ["redisinfra.io/config-digest"] = Output.Unsecret(digest) };

        var name = scope.ObjectName(Role);
        var selector = Labels.ExporterSelector(name);
        var labels = Labels.ForPods(selector);
        var template = PodBuilder.Template(scope.Args, labels, annotations, Pod(scope));
        // The exporter is updated after the StatefulSets, so it can still scrape a leaving server while its keys move.
        Resource[] before =
            [scope.Credentials.Secret, .. scope.Children.Where(child => child is StatefulSet or ServiceAccount)];
        var files = PodFiles.DeclareMutable(scope, Role, new(name, labels), Output.CreateSecret(content), before);
        _ = new KubernetesDeployment(
            scope.ChildName(Role),
            new DeploymentArgs
            {
                Metadata = scope.Meta(name, labels).NotAwaited(),
                Spec = Workloads.DeploymentSpec(selector, replicas: 1, template),
            },
            scope.Child([files, .. before]));
        _ = new Service(
            scope.ChildName(Role),
            ServiceBuilder.Client(
                new RedisServiceArgs(), scope.Meta(name, labels).NotAwaited(), selector,
                [ServiceBuilder.Port(MonitoringDefaults.PortName, MonitoringDefaults.Port)]),
            scope.Child());
        var network = new NetworkPolicies(scope);
        network.Declare(name, selector, network.Metrics(MonitoringDefaults.Port));
    }

    private static PodSpecArgs Pod(RedisScope scope)
    {
        var args = scope.Args;
        var container = new ContainerArgs
        {
            Name = "exporter",
            Image = args.Monitoring!.Image,
            ImagePullPolicy = $"{args.ImagePullPolicy}",
            Ports = { ContainerBuilder.Port(MonitoringDefaults.PortName, MonitoringDefaults.Port) },
            Env = Variables(scope.Credentials.Ports)
                .Select(env => new EnvVarArgs { Name = env.Name, Value = env.Value }).ToArray(),
            Resources = ContainerBuilder.Resources(args.Monitoring.EffectiveResources),
            VolumeMounts =
            {
                new VolumeMountArgs { Name = Volume, MountPath = ContainerBuilder.Folder, ReadOnly = true },
            },
            SecurityContext = ContainerBuilder.Restricted(),
            LivenessProbe = Health(),
            ReadinessProbe = Health(),
        };
        var pod = PodBuilder.Spec(args.Pod.ServiceAccount ?? scope.Name, GraceSeconds, args);
        pod.Volumes.Add(new VolumeArgs
        {
            Name = Volume,
            Secret = new SecretVolumeSourceArgs
            {
                SecretName = scope.ObjectName(Role),
                DefaultMode = PodCredentials.ReadableByGroup,
            },
        });
        if (scope.Credentials.Tls is not null)
        {
            pod.Volumes.Add(scope.Credentials.VolumeForExporter());
            container.VolumeMounts.Add(PodCredentials.Mount());
        }

        pod.Containers.Add(container);
        return pod;
    }

    private static ProbeArgs Health() =>
        ContainerBuilder.Probe("/health", periodSeconds: 5, failureThreshold: 12, MonitoringDefaults.Port);

    /// <summary>
    /// The exporter's password file, which maps each server's address to the password. Anyone who reaches the exporter
    /// can make it scrape any address, so the password is sent only to the listed addresses.
    /// </summary>
    private static string PasswordsOf(IEnumerable<string> addresses, string password) =>
        MonitoringJson.Compact(MonitoringJson.Texts(addresses.Select(address => KeyValuePair.Create(
            address.Replace("://", $"://{SystemUser.Exporter.Name}@", StringComparison.Ordinal), password))));

    private static IEnumerable<(string Name, string Value)> Variables(ServerPorts ports)
    {
        yield return ("REDIS_USER", SystemUser.Exporter.Name);
        yield return ("REDIS_PASSWORD_FILE", $"{ContainerBuilder.Folder}/{Passwords}");
        // The exporter's user has no permission for CONFIG GET, which reveals passwords.
        yield return ("REDIS_EXPORTER_CONFIG_COMMAND", "-");
        // Shorter than any scrape timeout, so that an unreachable server isn't mistaken for a broken exporter.
        yield return ("REDIS_EXPORTER_CONNECTION_TIMEOUT", "3s");
        // The exporter reads these files for each scrape, so renewed certificates need no restart.
        if (ports.HasTls)
            yield return ("REDIS_EXPORTER_TLS_CA_CERT_FILE", $"{PodCredentials.Folder}/{ServerTls.CaFile}");
        if (!ports.IsMutual)
            yield break;
        yield return ("REDIS_EXPORTER_TLS_CLIENT_CERT_FILE", $"{PodCredentials.Folder}/{ServerTls.Certificate}");
        yield return ("REDIS_EXPORTER_TLS_CLIENT_KEY_FILE", $"{PodCredentials.Folder}/{ServerTls.Key}");
    }
}
