using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Kubernetes.Takeover;

/// <summary>Reads what is needed to reach the servers in a namespace.</summary>
public static class SourceNamespace
{
    /// <summary>Reads the pods and Services of a namespace.</summary>
    /// <exception cref="KubeException">The server refused.</exception>
    public static async Task<PodDirectory> DirectoryAsync(
        this IKubeClient client, string @namespace, CancellationToken cancellationToken)
    {
        var pods = client.ListAsync<V1Pod>(@namespace, null, cancellationToken);
        var services = client.ListAsync("v1", "Service", @namespace, null, cancellationToken);
        await Task.WhenAll(pods, services);
        return new(@namespace, [.. (await pods).Select(ReadPod)], [.. (await services).Items.Select(ReadService)]);
    }

    /// <summary>Reads the entries of a Secret.</summary>
    /// <exception cref="IOException">The Secret doesn't exist.</exception>
    public static async Task<IReadOnlyDictionary<string, string>> SecretAsync(
        this IKubeClient client, string @namespace, string name, CancellationToken cancellationToken)
    {
        var secret = await client.GetAsync<V1Secret>(@namespace, name, cancellationToken);
        return secret?.Strings() ?? throw new IOException($"the Secret {@namespace}/{name} doesn't exist");
    }

    /// <summary>
    /// Reads a Service from JSON and not from a typed model, because its ports are sent back in a patch.
    /// </summary>
    public static ServiceInfo ReadService(JsonObject json)
    {
        var service = json.As<V1Service>();
        var spec = service.Spec ?? new();
        var ports = (spec.Ports ?? [])
            .Select(port => new ServicePort(port.Name ?? "", port.Port, port.TargetPort?.Value ?? $"{port.Port}"));
        var balancers = service.Status?.LoadBalancer?.Ingress ?? [];
        // Argo CD and Flux mark their objects with a label, an annotation or a finalizer, depending on their settings.
        var metadata = $"{json["metadata"]}";
        var hasTheirMarks = metadata.Contains("argocd.argoproj.io/") || metadata.Contains("toolkit.fluxcd.io/");
        // The only other Services that our provider writes are the stable IPs of single pods.
        var isAlias = service.GetAnnotation(DeclaredObject.WrittenAnnotation) is not null
            && !spec.Selector.OrEmpty().ContainsKey(StatefulSetPods.NameLabel);
        return new(service.Name(), spec.Selector.OrEmpty(), [.. ports])
        {
            Labels = service.Labels().OrEmpty(),
            Owner = OwnerOf(service.Metadata),
            IsHeadless = spec.ClusterIP == "None",
            IsExposed = spec.Type is "LoadBalancer" or "NodePort",
            ClusterIps = [.. spec.ClusterIPs ?? []],
            LoadBalancerHosts = [.. balancers.Select(ingress => ingress.Ip ?? ingress.Hostname).OfType<string>()],
            ExternalName = spec.ExternalName,
            IsAlias = isAlias,
            // A takeover leaves such annotations on an alias, so that it isn't pruned.
            IsSynced = hasTheirMarks && !isAlias,
            PortManifests = [.. (json["spec"]?["ports"] as JsonArray ?? []).OfType<JsonObject>()],
        };
    }

    /// <summary>Reads what a takeover needs to know of a pod.</summary>
    public static PodInfo ReadPod(V1Pod pod)
    {
        var containers = pod.Containers();
        var ips = (pod.Status?.PodIPs ?? []).Select(address => address.Ip).Append(pod.Status?.PodIP);
        var ports = containers.SelectMany(container => ReadContainer(container).Ports);
        var secretsInVariables = containers.SelectMany(container => container.Env ?? [])
            .Select(variable => variable.ValueFrom?.SecretKeyRef?.Name);
        var secretsInVolumes = pod.Volumes().Select(volume => volume.Secret?.SecretName);
        return new(pod.Name(), pod.Labels().OrEmpty())
        {
            Uid = pod.Uid(),
            Owner = OwnerOf(pod.Metadata),
            Containers = [.. containers.Select(ReadContainer)],
            Pvcs = [.. pod.Pvcs()],
            IsStopped = IsStopped(pod),
            IsReady = pod.IsTrue("ContainersReady"),
            IsDown = (pod.Status?.ContainerStatuses ?? []).All(status => status.State?.Running is null),
            HasEnded = pod.HasEnded(),
            Ips = [.. ips.OfType<string>().Distinct()],
            Hostname = pod.Spec?.Hostname,
            Subdomain = pod.Spec?.Subdomain,
            ContainerNames = [.. containers.Select(container => container.Name)],
            Ports = [.. ports],
            HasTcpLivenessProbe = containers.Any(container => container.LivenessProbe?.TcpSocket is not null),
            Secrets = [.. secretsInVariables.Concat(secretsInVolumes).OfType<string>()],
            AccessSecrets = PodAgent.AccessSecrets(pod),
        };
    }

    private static ContainerInfo ReadContainer(V1Container container) => new(
        container.Image ?? "",
        [.. (container.Ports ?? []).Select(port => new ServicePort(port.Name ?? "", port.ContainerPort, ""))],
        [.. (container.VolumeMounts ?? []).Select(mount => mount.MountPath)]);

    /// <inheritdoc cref="PodInfo.IsStopped"/>
    public static bool IsStopped(V1Pod pod)
    {
        var isGated = (pod.Spec?.SchedulingGates ?? []).Any(gate => gate.Name == OldWorkload.Gate);
        var images = pod.Containers().Select(container => container.Image ?? "").DefaultIfEmpty("");
        return isGated || images.All(image => image.EndsWith(OldWorkload.StoppedSuffix, StringComparison.Ordinal));
    }

    private static ObjectOwner? OwnerOf(V1ObjectMeta? metadata) =>
        metadata?.OwnerReferences is [var owner, ..] ? new(owner.Kind, owner.Name, owner.Uid) : null;
}
