using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Leftovers;
using RedisInfra.Model.Takeover.Releases;

namespace RedisInfra.Kubernetes.Takeover;

/// <summary>Reads the objects of a namespace, and which other objects each of them needs.</summary>
public static class LiveObjects
{
    private const string ConfigMap = "ConfigMap";
    private const string Rbac = "rbac.authorization.k8s.io/v1";

    /// <summary>The kinds that an installation of Redis usually has, and the kinds that may use its objects.</summary>
    public static IReadOnlyList<(string ApiVersion, string Kind)> UsualKinds { get; } =
    [
        ("apps/v1", Kinds.StatefulSet), ("apps/v1", Kinds.Deployment), ("apps/v1", "DaemonSet"),
        ("batch/v1", Kinds.CronJob), ("batch/v1", Kinds.Job), ("v1", Kinds.Pod), ("v1", Kinds.Service),
        ("v1", ConfigMap), ("v1", Kinds.Secret), ("v1", Kinds.Pvc), ("v1", Kinds.ServiceAccount), (Rbac, "Role"),
        (Rbac, "RoleBinding"), ("policy/v1", Kinds.Budget), ("networking.k8s.io/v1", "NetworkPolicy"),
        ("networking.k8s.io/v1", "Ingress"),
    ];

    /// <summary>Lists the objects of those kinds that the cluster has, without pods that have ended.</summary>
    /// <exception cref="KubeException">The server refused.</exception>
    public static async Task<IReadOnlyList<LiveObject>> ListLiveAsync(
        this IKubeClient client, string @namespace, IEnumerable<(string ApiVersion, string Kind)> kinds,
        CancellationToken cancellationToken)
    {
        List<LiveObject> objects = [];
        foreach (var (apiVersion, kind) in kinds)
        {
            var isUsual = UsualKinds.Contains((apiVersion, kind));
            if (!isUsual && await client.FindResourceAsync(apiVersion, kind, cancellationToken) is null)
                continue;
            var list = await client.ListAsync(apiVersion, kind, @namespace, null, cancellationToken);
            objects.AddRange(list.Items.Where(item => kind != Kinds.Pod || !item.As<V1Pod>().HasEnded()).Select(Read));
        }

        return objects;
    }

    public static LiveObject Read(JsonObject json)
    {
        var metadata = json.Metadata();
        var @namespace = json.Namespace() ?? "";
        var release = metadata.Annotations.Find("meta.helm.sh/release-name");
        var releaseNamespace = metadata.Annotations.Find("meta.helm.sh/release-namespace") ?? @namespace;
        var item = new LiveObject(json.ApiVersion(), @namespace, new(json.Kind(), json.Name()), json.Uid())
        {
            IsOurs = metadata.Labels.Find("app.kubernetes.io/managed-by") == "redisinfra"
                || metadata.Labels.Find("redisinfra.io/deployment") is not null,
            Release = release is null ? null : (releaseNamespace, release),
            Owner = OwnerOf(metadata),
            Controller = ControllerOf(metadata),
        };
        var spec = json["spec"];
        return json.Kind() switch
        {
            Kinds.Pod => WithPods(item, json),
            Kinds.CronJob => WithPods(item, spec?["jobTemplate"]?["spec"]?["template"]),
            _ when item.Id.IsWorkload => WithPods(item, spec?["template"]),
            Kinds.Service => item with { Selector = Pairs(spec?["selector"]) },
            Kinds.Budget => item with { Selector = Pairs(spec?["selector"]?["matchLabels"]) },
            "NetworkPolicy" => item with { Selector = Pairs(spec?["podSelector"]?["matchLabels"]) },
            Kinds.ServiceAccount => item with { PullSecrets = PullSecretsIn(json) },
            "Ingress" => item with { Uses = [.. ReferencesIn(spec)] },
            "RoleBinding" => WithBinding(item, json.As<V1RoleBinding>()),
            _ => item,
        };
    }

    private static LiveObject WithPods(LiveObject item, JsonNode? template) => item with
    {
        PodLabels = Pairs(template?["metadata"]?["labels"]),
        Uses = [.. ReferencesIn(template?["spec"]).Distinct()],
        PullSecrets = PullSecretsIn(template?["spec"]),
    };

    private static LiveObject WithBinding(LiveObject item, V1RoleBinding binding)
    {
        var subjects = (binding.Subjects ?? []).Select(subject =>
        {
            var isLocal = (subject.NamespaceProperty ?? item.Namespace) == item.Namespace;
            return new ObjectName(subject.Kind, isLocal ? subject.Name : $"{subject.NamespaceProperty}/{subject.Name}");
        });
        return item with { Subjects = [.. subjects], Uses = [new(binding.RoleRef.Kind, binding.RoleRef.Name)] };
    }

    /// <summary>
    /// Finds references by the names of their fields, which are the same in all kinds of containers and volumes.
    /// </summary>
    private static IEnumerable<ObjectName> ReferencesIn(JsonNode? node) => node switch
    {
        JsonArray list => list.SelectMany(ReferencesIn),
        JsonObject map => map.SelectMany(field => ReferencesIn(field.Key, field.Value)),
        _ => [],
    };

    private static IEnumerable<ObjectName> ReferencesIn(string field, JsonNode? value)
    {
        var kind = field switch
        {
            "secret" or "secretName" or "secretRef" or "secretKeyRef" or "nodePublishSecretRef" => Kinds.Secret,
            "configMap" or "configMapRef" or "configMapKeyRef" => ConfigMap,
            "claimName" => Kinds.Pvc,
            "serviceAccountName" => Kinds.ServiceAccount,
            _ => null,
        };
        var name = value is JsonObject reference ? reference["name"] : value;
        return kind is null || name is null ? ReferencesIn(value) : [new(kind, $"{name}")];
    }

    private static List<ObjectName> PullSecretsIn(JsonNode? parent)
    {
        var references = parent?["imagePullSecrets"] as JsonArray ?? [];
        return [.. references.Select(reference => new ObjectName(Kinds.Secret, $"{reference?["name"]}"))];
    }

    private static List<string> Pairs(JsonNode? labels) =>
        [.. (labels as JsonObject ?? []).Select(label => $"{label.Key}={label.Value}")];

    private static ObjectName? OwnerOf(V1ObjectMeta metadata)
    {
        if (metadata.OwnerReferences is not [var owner, ..])
            return null;

        var (kind, name) = PodWorkload.FromOwner(owner.Kind, owner.Name, metadata.Labels.OrEmpty());
        return new(kind, name);
    }

    private static string? ControllerOf(V1ObjectMeta metadata)
    {
        List<string> keys = [.. metadata.Labels.OrEmpty().Keys, .. metadata.Annotations.OrEmpty().Keys];
        // By default, Argo CD 2 marks its objects with a label that every chart has, so only its writes reveal it.
        var isWrittenByArgo = (metadata.ManagedFields ?? []).Any(entry => entry.Manager == "argocd-controller");
        var isTrackedByArgo = keys.Any(key => key is "argocd.argoproj.io/tracking-id" or "argocd.argoproj.io/instance");
        if (isWrittenByArgo || isTrackedByArgo)
            return "Argo CD";
        if (keys.Any(key => key.EndsWith("toolkit.fluxcd.io/name", StringComparison.Ordinal)))
            return "Flux";
        return keys.Contains("cert-manager.io/certificate-name") ? "cert-manager" : null;
    }
}
