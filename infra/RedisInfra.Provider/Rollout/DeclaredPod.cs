using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Servers;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Info;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// The pod template of servers, and the test and dry-run pods that are derived from it. The template stays JSON,
/// because the derived pods are copies that are sent to the API server. Pure.
/// </summary>
internal sealed record DeclaredPod(JsonNode Labels, JsonNode Annotations, JsonObject Spec)
{
    private const decimal TestPodMemory = 128 << 20;

    /// <summary>
    /// The volumes with files that a server reads when it starts. All other volumes hold data, or positions in that
    /// data.
    /// </summary>
    private static readonly string[] s_files = ["config", PodLayout.Access, PodLayout.Agent];

    /// <summary>The spec as a typed model, only for reading.</summary>
    public V1PodSpec TypedSpec => Spec.As<V1PodSpec>();

    public bool IsRedis => (string?)ServerOf(Spec)["name"] == ServerContainers.Redis;

    /// <summary>The pod's runAsUser; null if the cluster chooses the user.</summary>
    public JsonNode? User => Spec["securityContext"]?["runAsUser"];

    /// <summary>
    /// The user's additions to the pod that can keep a server from starting, as one string for comparisons.
    /// </summary>
    public string Additions => string.Join(
        ' ',
        [
            .. AddedInitContainers(Spec), .. AddedVolumes, ServerOf(Spec)["env"], Spec["runtimeClassName"],
            Spec["serviceAccountName"], Spec["affinity"]?["nodeAffinity"], User is null,
            .. Items(ServerOf(Spec)["volumeMounts"]).Where(mount => !ReservedNames.Volumes.Contains(NameOf(mount))),
        ]);

    private IEnumerable<JsonObject> AddedVolumes =>
        Items(Spec["volumes"]).Where(volume => !ReservedNames.Volumes.Contains(NameOf(volume)));

    /// <summary>Reads the input <c>template</c>; null while its pod spec is unknown.</summary>
    public static DeclaredPod? From(PropertyBag inputs)
    {
        var template = MapIn(inputs, "template");
        if (template.Read<JsonObject>("spec") is not { } spec)
            return null;

        var metadata = MapIn(template, "metadata");
        return new(metadata.Read<JsonObject>("labels") ?? [], metadata.Read<JsonObject>("annotations") ?? [], spec);
    }

    /// <summary>The server's container in a pod spec; an empty object if there is none.</summary>
    public static JsonObject ServerOf(JsonNode? spec)
    {
        var all = Items(spec?["containers"]).ToList();
        var name = ServerContainers.Among(all.Select(container => (string?)container["name"]));
        return all.Find(container => (string?)container["name"] == name) ?? [];
    }

    /// <summary>The container of a pod's spec that runs its agent; null if there is none.</summary>
    public static JsonObject? AgentOf(JsonNode spec) => PodAgent.ContainerIn(spec.As<V1PodSpec>()) is { } agent
        ? Items(spec["initContainers"]).First(container => NameOf(container) == agent.Name)
        : null;

    public static IEnumerable<JsonObject> Items(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonObject>();

    /// <summary>A copy in the shape that a workload has in <c>spec.template</c>.</summary>
    public JsonObject ToTemplate() => new()
    {
        ["metadata"] = new JsonObject { ["labels"] = Labels.DeepClone(), ["annotations"] = Annotations.DeepClone() },
        ["spec"] = Spec.DeepClone(),
    };

    /// <summary>Null if the template has no such volume, for example because a PVC template provides it.</summary>
    public JsonObject? VolumeNamed(string name) =>
        Items(Spec["volumes"]).FirstOrDefault(volume => NameOf(volume) == name);

    /// <summary>The pod as its workload would create it, for a dry run.</summary>
    public JsonObject AsPod(string @namespace, string name) => Pod(
        @namespace, name, Items(Spec["volumes"]),
        volume => new() { ["name"] = volume, ["persistentVolumeClaim"] = new JsonObject { ["claimName"] = name } });

    /// <summary>
    /// A small pod that becomes ready if the server starts. No Service or workload selects it. It has none of the
    /// user's sidecars, because they would mistake its empty server for a real member.
    /// </summary>
    /// <param name="isFullSize">Whether it requests as much as a real pod, and so needs as large a node.</param>
    public JsonObject AsTestPod(string @namespace, string name, bool isFullSize = false)
    {
        var pod = Pod(
            @namespace, name,
            Items(Spec["volumes"]).Where(volume => s_files.Contains(NameOf(volume))).Concat(AddedVolumes),
            volume => new() { ["name"] = volume, ["emptyDir"] = new JsonObject() });
        MakeShortLived(pod, instance: name, component: "trial");
        var spec = pod["spec"]!.AsObject();
        var server = ServerOf(spec);
        var agent = AgentOf(spec)?.DeepClone();
        var before = AddedInitContainers(spec).Where(container => container["restartPolicy"] is null).ToList();
        (spec["containers"] as JsonArray)?.RemoveAll(container => container != server);
        spec.Remove("initContainers");
        Remove(server, "lifecycle", "ports", "startupProbe", "livenessProbe");
        foreach (var mount in Mounts([server, agent, .. before]).Where(mount => NameOf(mount) is "data" or "log"))
            Remove(mount, "subPath", "subPathExpr");
        // The kubelet only notices a missing ConfigMap or Secret if a container mounts it.
        foreach (var volume in AddedVolumes.Where(IsConfigMapOrSecret))
        {
            server["volumeMounts"]!.AsArray()
                .Add(new JsonObject { ["name"] = NameOf(volume), ["mountPath"] = $"/trial/{NameOf(volume)}" });
        }

        SetResources(server, isFullSize);
        server["terminationMessagePolicy"] = "FallbackToLogsOnError";
        if (agent is null)
            return pod;
        Remove(agent["lifecycle"] as JsonObject ?? [], "preStop");
        spec["initContainers"] = new JsonArray([.. before.Select(container => container.DeepClone()), agent]);
        // A ZooKeeper server can't start without its peers, so only its images are tested. A pod that has exited
        // successfully counts as ready.
        if (IsRedis)
        {
            agent["args"] = new JsonArray(ServerKind.TestPod.Command());
        }
        else
        {
            agent["startupProbe"] = AgentStartupProbe();
            server["command"] = new JsonArray("sh", "-c", "java -version");
        }

        return pod;
    }

    /// <summary>
    /// Changes a copy of the declared pod so that it runs only once, no Service or workload selects it, and it is
    /// scheduled regardless of where the servers' pods run.
    /// </summary>
    public static void MakeShortLived(JsonObject pod, string instance, string component)
    {
        var labels = pod["metadata"]!["labels"]!;
        labels[CommonLabels.Instance] = instance;
        labels["app.kubernetes.io/component"] = component;

        var spec = pod["spec"]!.AsObject();
        spec["restartPolicy"] = "Never";
        spec["terminationGracePeriodSeconds"] = 0;
        spec.Remove("topologySpreadConstraints");
        Remove(spec["affinity"] as JsonObject ?? [], "podAffinity", "podAntiAffinity");
    }

    /// <summary>
    /// A startup probe for the agent. A pod without a Redis server needs it, because no readiness probe shows there
    /// that the agent has started.
    /// </summary>
    public static JsonObject AgentStartupProbe() => new()
    {
        ["httpGet"] = new JsonObject { ["path"] = PodLayout.LivePath, ["port"] = PodLayout.ProbePort },
        ["periodSeconds"] = 1,
        ["timeoutSeconds"] = 5,
        ["failureThreshold"] = 120,
    };

    /// <summary>At its full size, the server also requests what the user's sidecars would.</summary>
    private void SetResources(JsonObject server, bool isFullSize)
    {
        var spec = TypedSpec;
        var memory = isFullSize ? RequestOf("memory") : Math.Min(TestPodMemory, PodResources.MemoryLimit(spec));
        var resources = server["resources"]!;
        resources["requests"]!["memory"] = $"{memory:0}";
        resources["requests"]!["cpu"] = isFullSize ? $"{RequestOf("cpu") * 1000:0}m" : "10m";
        resources["limits"]!["memory"] = $"{memory:0}";
        if (isFullSize && resources["limits"]!["cpu"] is not null)
            resources["limits"]!["cpu"] = resources["requests"]!["cpu"]!.DeepClone();

        decimal RequestOf(string resource) => PodResources.Total(spec, spec, "requests", resource)
            - PodResources.Amount(PodAgent.ContainerIn(spec), "requests", resource);
    }

    /// <param name="volumes">The volumes that the pod keeps.</param>
    /// <param name="other">Creates a substitute for each other mounted volume.</param>
    private JsonObject Pod(
        string @namespace, string name, IEnumerable<JsonObject> volumes, Func<string, JsonObject> other)
    {
        var spec = Spec.DeepClone();
        var kept = volumes.Select(volume => volume.DeepClone()).ToList();
        var mounted = Mounts([ServerOf(spec), AgentOf(spec)]).Select(NameOf);
        spec["volumes"] = new JsonArray(
            [.. kept, .. mounted.Except(kept.Select(volume => (string)volume["name"]!)).Select(other)]);
        return new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Pod",
            ["metadata"] = new JsonObject
            {
                ["name"] = name,
                ["namespace"] = @namespace,
                ["labels"] = Labels.DeepClone(),
                ["annotations"] = Annotations.DeepClone(),
            },
            ["spec"] = spec,
        };
    }

    private static string NameOf(JsonNode item) => (string?)item["name"] ?? "";

    private static IEnumerable<JsonObject> Mounts(IEnumerable<JsonNode?> containers) =>
        containers.SelectMany(container => Items(container?["volumeMounts"]));

    private static IEnumerable<JsonObject> AddedInitContainers(JsonNode spec) =>
        Items(spec["initContainers"]).Where(container => !ReservedNames.Containers.Contains(NameOf(container)));

    private static bool IsConfigMapOrSecret(JsonObject volume) =>
        (volume["configMap"] ?? volume["secret"] ?? volume["projected"]) is not null;

    private static void Remove(JsonObject value, params string[] names) =>
        Array.ForEach(names, name => value.Remove(name));

    private static PropertyBag MapIn(PropertyBag bag, string name) =>
        bag.Find(name) is { } value && value.TryGetMap(out var map) ? map : PropertyBag.Empty;
}
