using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using KubernetesDeployment = Pulumi.Kubernetes.Apps.V1.Deployment;
using StatefulSet = Pulumi.Kubernetes.Apps.V1.StatefulSet;

namespace RedisInfra.Components;

/// <summary>
/// An exporter, which reads the metrics of any pod that Prometheus names. It has a pod of its own, because a pod isn't
/// ready while one of its containers is down. Nothing waits for it (ADR 0025).
/// </summary>
/// <param name="Image">The image.</param>
/// <param name="Variables">The environment variables.</param>
/// <param name="Files">The files in <see cref="ContainerBuilder.Folder"/>. A change restarts the pod.</param>
internal sealed record Exporter(
    Input<string> Image, IEnumerable<(string Name, string Value)> Variables,
    Output<ImmutableDictionary<string, string>> Files)
{
    /// <summary>The suffix in the names of its objects, after the component's name.</summary>
    public const string Role = "exporter";

    private const int GraceSeconds = 5;
    private const int DigestLength = 12;
    private const string Volume = "files";

    /// <summary>
    /// The volume with the exporter's certificates, mounted at <see cref="PodCredentials.Folder"/>; null if the
    /// exporter needs no certificates.
    /// </summary>
    public VolumeArgs? Certificates { get; init; }

    /// <summary>Declares the exporter's Deployment, Secret, Service and NetworkPolicy.</summary>
    public void Declare(RedisScope scope)
    {
        var name = scope.ObjectName(Role);
        var labels = Labels.ForExporter(name);
        var selector = Labels.ExporterSelector(name);
        // The exporter is updated after the StatefulSets, so it can still scrape a leaving server while its keys move.
        Resource[] before =
            [scope.Credentials.Secret, .. scope.Children.Where(child => child is StatefulSet or ServiceAccount)];
        var files = PodFiles.DeclareMutable(scope, Role, new(name, labels), Output.CreateSecret(Files), before);
        _ = new KubernetesDeployment(
            scope.ChildName(Role),
            new DeploymentArgs
            {
                Metadata = scope.Meta(name, labels).NotAwaited(),
                Spec = new DeploymentSpecArgs
                {
                    Replicas = 1,
                    RevisionHistoryLimit = 3,
                    Selector = new LabelSelectorArgs { MatchLabels = Inputs.Map(selector) },
                    Template = PodBuilder.Template(
                        scope.Args, labels, new() { ["redisinfra.io/config-digest"] = Digest }, Pod(scope)),
                },
            },
            scope.Child([files, .. before]));
        _ = new Service(
            scope.ChildName(Role),
            ServiceBuilder.Client(
                new RedisServiceArgs(), scope.Meta(name, labels).NotAwaited(), selector,
                ServiceBuilder.Port(MonitoringDefaults.PortName, MonitoringDefaults.Port)),
            scope.Child());
        var network = new NetworkPolicies(scope);
        network.Declare($"{Role}-policy", name, labels, selector, network.Metrics(MonitoringDefaults.Port));
    }

    /// <summary>
    /// The digest of the files. Passwords in them are long and random, so the digest reveals nothing.
    /// </summary>
    private Output<string> Digest =>
        Output.Unsecret(Inputs.Text((InputMap<string>)Files).Apply(text => Naming.Digest(text, DigestLength)));

    private PodSpecArgs Pod(RedisScope scope)
    {
        var args = scope.Args;
        var container = new ContainerArgs
        {
            Name = "exporter",
            Image = Image,
            ImagePullPolicy = $"{args.ImagePullPolicy}",
            Ports = { ContainerBuilder.Port(MonitoringDefaults.PortName, MonitoringDefaults.Port) },
            Env = Variables.Select(env => new EnvVarArgs { Name = env.Name, Value = env.Value }).ToArray(),
            Resources = ContainerBuilder.Resources(args.Monitoring!.EffectiveResources),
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
        if (Certificates is not null)
        {
            pod.Volumes.Add(Certificates);
            container.VolumeMounts.Add(PodCredentials.Mount());
        }

        pod.Containers.Add(container);
        return pod;
    }

    private static ProbeArgs Health() =>
        ContainerBuilder.Probe("/health", periodSeconds: 5, failureThreshold: 12, MonitoringDefaults.Port);
}
