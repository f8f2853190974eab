using System.Collections.Immutable;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>Turns Kubernetes objects into the records of an observation. Pure.</summary>
internal static class ObservedModels
{
    private const string ServiceLabel = "kubernetes.io/service-name";

    public static ObservedObject FromObject(string kind, JsonObject json)
    {
        var metadata = json.Metadata();
        var owners = new FieldOwners(metadata.ManagedFields ?? []);
        var found = new ObservedObject(kind, metadata.Name, metadata.Uid ?? "", json)
        {
            IsTerminating = metadata.DeletionTimestamp is not null,
            Finalizers = [.. metadata.Finalizers ?? []],
            Durability = DurabilityAnnotation.Parse(metadata.Annotations.Find(DurabilityAnnotation.Key)),
            IsAppliedByPulumi = owners.HasPulumi,
            IsScaledByPulumi = owners.IsOwnedByPulumi("spec.replicas"),
            IsEditedAfterProvider = WrittenContent.IsEdited(json),
            WrittenByProvider = WrittenContent.ManifestOf(json),
            ChangedBy = owners.LastEditor,
            IsLastWrittenByProvider = owners.IsProviderLast,
            Editors = [.. owners.SpecEditors],
            KubectlFields = [.. owners.KubectlFields],
        };
        return kind switch
        {
            Kinds.StatefulSet when json.As<V1StatefulSet>().Spec is { } spec =>
                WithPods(found, spec.Replicas, spec.Selector, spec.Template),
            Kinds.Deployment when json.As<V1Deployment>().Spec is { } spec =>
                WithPods(found, spec.Replicas, spec.Selector, spec.Template) with { IsSuspended = spec.Paused is true },
            Kinds.Service when json.As<V1Service>().Spec?.Selector is { Count: > 0 } labels =>
                found with { Selector = SelectorTerms.FromLabels(labels) },
            Kinds.Budget when json.As<V1PodDisruptionBudget>().Spec?.Selector is { } selector =>
                found with { Selector = SelectorTerms.From(selector) },
            Kinds.CronJob when json.As<V1CronJob>().Spec is { } spec => found with
            {
                IsSuspended = spec.Suspend is true,
                MountedSecrets = SecretsIn(spec.JobTemplate?.Spec?.Template?.Spec),
            },
            _ => found,
        };
    }

    public static ObservedPod FromPod(V1Pod pod)
    {
        var container = PodAgent.From(pod).Container;
        var reason = PodDiagnosis.Diagnose(pod, events: []).Select(found => found.Message).FirstOrDefault();
        return new ObservedPod(pod.Name(), pod.Uid() ?? "", pod.Labels().OrEmpty())
        {
            Workload = WorkloadOf(pod),
            Node = pod.Spec?.NodeName,
            CreatedAt = pod.CreationTimestamp()?.ToUniversalTime(),
            Container = container,
            IsRunning = PodDiagnosis.IsRunning(pod, container),
            IsReady = PodDiagnosis.IsServing(pod),
            IsStopped = SourceNamespace.IsStopped(pod),
            WasReady = PodDiagnosis.WasReady(pod),
            IsTerminating = pod.IsTerminating(),
            State = reason ?? PodDiagnosis.Describe(pod),
            Terminations =
                [.. PodDiagnosis.LastTerminations(pod).Select(end => new Termination(end.Description, end.Time))],
            Pvcs = [.. pod.Pvcs()],
            DataPvcs = [.. PodDiagnosis.DataPvcs(pod)],
            DataLocation = DataLocation.Describe(pod.Spec, pod.Name()),
            IsEphemeral = PodDiagnosis.IsEphemeral(pod),
            MountedSecrets = SecretsIn(pod.Spec),
        };
    }

    public static IEnumerable<ObservedEndpoint> FromSlice(V1EndpointSlice slice)
    {
        var service = slice.GetLabel(ServiceLabel) ?? "";
        foreach (var endpoint in slice.Endpoints ?? [])
        {
            var target = endpoint.TargetRef;
            var isPodOfNamespace = target is { Kind: "Pod" } && target.NamespaceProperty == slice.Namespace();
            var address = endpoint.Addresses?.FirstOrDefault() ?? "";
            yield return new ObservedEndpoint(service, address, isPodOfNamespace ? target!.Name : null);
        }
    }

    /// <summary>The certificate of the servers, and the CA that is valid the longest.</summary>
    public static IEnumerable<ObservedCertificate> FromSecret(V1Secret secret)
    {
        var files = secret.Strings();
        if (CertificatesIn("tls.crt").FirstOrDefault() is { } own)
            yield return own;
        if (CertificatesIn("ca.crt").MaxBy(certificate => certificate.NotAfter) is { } ca)
            yield return ca;

        List<ObservedCertificate> CertificatesIn(string key)
        {
            using var file = new PemCertificates(files.GetValueOrDefault(key, ""));
            return file.All.Select(one => new ObservedCertificate(secret.Name(), key, one.NotBefore, one.NotAfter))
                .ToList();
        }
    }

    private static ObservedObject WithPods(
        ObservedObject workload, int? replicas, V1LabelSelector? selector, V1PodTemplateSpec? template) =>
        workload with
        {
            Replicas = replicas ?? 1,
            Selector = selector is null ? null : SelectorTerms.From(selector),
            DataLocation = DataLocation.Describe(template?.Spec, ObservedObject.AnyPod),
            MountedSecrets = SecretsIn(template?.Spec),
        };

    private static ImmutableArray<string> SecretsIn(V1PodSpec? spec)
    {
        var volumes = spec?.Volumes ?? [];
        var plain = volumes.Select(volume => volume.Secret)
            .Where(secret => secret is { Optional: not true }).Select(secret => secret.SecretName);
        var projected = volumes.SelectMany(volume => volume.Projected?.Sources ?? []).Select(source => source.Secret)
            .Where(secret => secret is { Optional: not true }).Select(secret => secret.Name);
        V1Container[] containers = [.. spec?.InitContainers ?? [], .. spec?.Containers ?? []];
        var variables = containers.SelectMany(container => container.Env ?? [])
            .Select(variable => variable.ValueFrom?.SecretKeyRef)
            .Where(secret => secret is { Optional: not true }).Select(secret => secret!.Name);
        var environments = containers.SelectMany(container => container.EnvFrom ?? []).Select(from => from.SecretRef)
            .Where(secret => secret is { Optional: not true }).Select(secret => secret.Name);
        return [.. plain.Concat(projected).Concat(variables).Concat(environments).OfType<string>().Distinct()];
    }

    private static string? WorkloadOf(V1Pod pod)
    {
        var owner = pod.OwnerReferences()?.FirstOrDefault(reference => reference.Controller is true);
        return owner is null ? null : PodWorkload.FromOwner(owner.Kind, owner.Name, pod.Labels().OrEmpty()).Name;
    }
}
