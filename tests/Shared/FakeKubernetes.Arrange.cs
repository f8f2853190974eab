using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Tests;

// How tests arrange objects. The methods return the stored objects, which a test may go on to edit.
internal sealed partial class FakeKubernetes
{
    private const string ReplicaSetHash = "abc";
    private const string LostNode = "node-b";

    /// <summary>Stores a new object, with these fields besides its kind and its metadata.</summary>
    public JsonObject Create(string kind, string name, object fields, object? labels = null, string @namespace = "prod")
    {
        var value = ToJson(fields);
        value["apiVersion"] = Kinds.ApiVersionOf(kind);
        value["kind"] = kind;
        value["metadata"] = ToJson(new { name, @namespace, labels = labels ?? new { } });
        AddServerFields(value, old: null);
        return Objects[KeyOf(value)] = value;
    }

    /// <summary>Stores a new object with the labels of a deployment, whose own namespace is its home.</summary>
    public JsonObject Add(
        string kind, string name, string deployment = "cache", string home = "prod", string @namespace = "prod")
    {
        var settings = new KubernetesSettings(home, null, null, null, KeepsPvcs: true) { Deployment = deployment };
        var created = Create(kind, name, new { spec = new { } }, DeploymentLabels.Common(settings), @namespace);
        return Objects[KeyOf(created)] = DeploymentLabels.On(created, settings);
    }

    public JsonObject AddNode(string name, bool isReady = true) => Create(
        Kinds.Node, name, new { status = new { conditions = new[] { Condition("Ready", isReady) } } },
        new JsonObject { [Place.NodeLabel] = name });

    /// <summary>Stores a running pod of the deployment "cache", whose name begins with its StatefulSet.</summary>
    public JsonObject AddPod(string name, string container = "redis", bool isReady = true)
    {
        var pod = Add(Kinds.Pod, name);
        pod["metadata"]!["ownerReferences"] = OwnedBy(Kinds.StatefulSet, OwnerOf(name));
        pod["spec"] = ToJson(new { containers = new[] { new { name = container } } });
        pod["status"] = RunningStatus(pod["spec"]!, Condition("Ready", isReady));
        return pod;
    }

    public JsonObject AddPvc(string name, string size, string storageClass = "standard", string @namespace = "prod")
    {
        var storage = new { storage = size };
        var resources = new { requests = storage };
        var spec = new { volumeName = $"pv-{name}", storageClassName = storageClass, resources };
        var status = new { phase = "Bound", capacity = storage };
        Create(Kinds.Volume, spec.volumeName, new { });
        return Create(Kinds.Pvc, name, new { spec, status }, labels: null, @namespace);
    }

    /// <summary>Stores the default StorageClass, whose volumes can grow.</summary>
    public void AddDefaultStorageClass(string name = "standard") =>
        Create("StorageClass", name, new { allowVolumeExpansion = true })["metadata"]!["annotations"] =
            new JsonObject { ["storageclass.kubernetes.io/is-default-class"] = "true" };

    public JsonObject Pod(string name) => Objects[KeyOf(Kinds.Pod, "prod", name)];

    /// <summary>Records that the server of a pod has just been killed.</summary>
    public void RecordCrash(string pod) => Pod(pod)["status"]!["containerStatuses"]![0]!["lastState"] =
        ToJson(new { terminated = new { exitCode = 137, finishedAt = Timestamp } });

    /// <summary>The pod is on node-b, which isn't ready any more.</summary>
    public void LoseNodeOf(JsonObject pod) => PutOnLostNode(pod, isReady: false);

    public void RecoverNodeOf(JsonObject pod) => PutOnLostNode(pod, isReady: true);

    /// <summary>
    /// The stored workload has exactly its number of pods, with their PVCs, and each pod on another node. New pods are
    /// ready, and existing pods keep their template.
    /// </summary>
    /// <returns>The new pods.</returns>
    public List<JsonObject> RunPodsOf(JsonObject workload)
    {
        var replicas = workload["spec"]!["replicas"].Deserialize<int>();
        var owner = OwnerOfPods(workload.Kind(), workload.Name());
        var names = Enumerable.Range(0, replicas).Select(index => $"{owner}-{index}").ToList();
        var existing = PodsOf(workload.Kind(), workload.Name(), workload.Namespace()!);
        foreach (var surplus in existing.ExceptBy(names, pod => pod.Name()))
            Objects.Remove(KeyOf(surplus));

        var template = JsonSerializer.SerializeToUtf8Bytes(Sorted(workload["spec"]!["template"]));
        var updateRevision = Convert.ToHexStringLower(SHA256.HashData(template))[..10];
        var observedGeneration = workload["metadata"]!["generation"];
        workload["status"] = ToJson(new { observedGeneration, updateRevision, replicas, readyReplicas = replicas });
        return [.. names.Except(existing.Select(pod => pod.Name())).Select(name => RunPod(workload, name))];
    }

    /// <summary>Stores the ControllerRevision of a StatefulSet whose pods run, unless it exists.</summary>
    public void AddRevisionOf(JsonObject set)
    {
        var name = $"{set["status"]!["updateRevision"]}";
        if (Find("ControllerRevision", name) is not null)
            return;
        var template = set["spec"]!["template"]!;
        var data = new { spec = new { template } };
        var revision = Create("ControllerRevision", name, new { data }, template["metadata"]!["labels"]);
        revision["metadata"]!["annotations"] = set["metadata"]!["annotations"]?.DeepClone();
    }

    /// <summary>The pods that were arranged for a workload, even if that workload is gone.</summary>
    public List<JsonObject> PodsOf(string kind, string name, string @namespace) =>
        [.. OfKind(Kinds.Pod, @namespace).Where(pod => OwnerOf(pod.Name()) == OwnerOfPods(kind, name))];

    public static bool Selects(JsonObject service, JsonObject pod) => service["spec"]!["selector"]!.AsObject()
        .All(term => (string?)pod["metadata"]!["labels"]![term.Key] == (string?)term.Value);

    /// <summary>The Service leads to the pods that it selects now.</summary>
    public void AddEndpointsOf(JsonObject service)
    {
        var @namespace = service.Namespace()!;
        var endpoints = OfKind(Kinds.Pod, @namespace)
            .Where(pod => Selects(service, pod))
            .Select(pod => new { targetRef = new { kind = Kinds.Pod, name = pod.Name(), @namespace } });
        var labels = new JsonObject { ["kubernetes.io/service-name"] = service.Name() };
        Create(Kinds.EndpointSlice, service.Name(), new { endpoints }, labels, @namespace);
    }

    private JsonObject RunPod(JsonObject workload, string name)
    {
        var template = workload["spec"]!["template"]!;
        var spec = template["spec"]!;
        var status = RunningStatus(spec, Condition("Ready", true), Condition("PodScheduled", true));
        var pod = Create(Kinds.Pod, name, new { spec, status }, labels: null, workload.Namespace()!);
        var metadata = pod["metadata"]!.AsObject();
        Merge(metadata, template["metadata"]!.AsObject());
        if (workload.Kind() == Kinds.Deployment)
        {
            metadata["ownerReferences"] = OwnedBy(Kinds.ReplicaSet, OwnerOf(name));
            metadata["labels"]!["pod-template-hash"] = ReplicaSetHash;
        }
        else
        {
            metadata["ownerReferences"] = OwnedBy(Kinds.StatefulSet, OwnerOf(name));
            metadata["labels"]!["statefulset.kubernetes.io/pod-name"] = name;
            metadata["labels"]!["controller-revision-hash"] = $"{workload["status"]!["updateRevision"]}";
        }

        var node = $"node-{name.Split('-')[^1]}";
        pod["spec"]!["nodeName"] = node;
        if (Find(Kinds.Node, node) is null)
            AddNode(node);
        foreach (var claim in Items(workload["spec"]!["volumeClaimTemplates"]))
            MountPvc(workload, pod, claim.AsObject());
        return pod;
    }

    private void MountPvc(JsonObject set, JsonObject pod, JsonObject claim)
    {
        var claimName = $"{claim.Name()}-{pod.Name()}";
        var volumes = pod["spec"]!["volumes"] ??= new JsonArray();
        volumes.AsArray().Add(ToJson(new { name = claim.Name(), persistentVolumeClaim = new { claimName } }));
        if (Find(Kinds.Pvc, claimName, pod.Namespace()) is not null)
            return;

        var size = $"{claim["spec"]!["resources"]!["requests"]!["storage"]}";
        var pvc = AddPvc(claimName, size, @namespace: pod.Namespace()!);
        pvc["metadata"]!["labels"] = set["spec"]!["selector"]!["matchLabels"]!.DeepClone();
        Merge(pvc, claim);
        pvc["metadata"]!["name"] = claimName;
    }

    private void PutOnLostNode(JsonObject pod, bool isReady)
    {
        AddNode(LostNode, isReady);
        pod["spec"]!["nodeName"] = LostNode;
        pod["status"]!["conditions"]![0] = Condition("Ready", isReady);
    }

    private JsonObject Condition(string type, bool isTrue) =>
        ToJson(new { type, status = $"{isTrue}", lastTransitionTime = Timestamp });

    private static JsonObject RunningStatus(JsonNode spec, params JsonObject[] conditions)
    {
        var containerStatuses = Items(spec["containers"])
            .Select(container => new { name = container["name"], ready = true, state = new { running = new { } } });
        return ToJson(new { phase = "Running", conditions, containerStatuses });
    }

    /// <summary>A copy whose keys are in order, so that equal values are written alike.</summary>
    private static JsonNode? Sorted(JsonNode? value) => value switch
    {
        JsonObject map => new JsonObject(map.OrderBy(entry => entry.Key, StringComparer.Ordinal)
            .Select(entry => KeyValuePair.Create(entry.Key, Sorted(entry.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Sorted)]),
        _ => value?.DeepClone(),
    };

    private static JsonArray OwnedBy(string kind, string name) => new(ToJson(new { kind, name, controller = true }));

    private static string OwnerOf(string pod) => pod[..Math.Max(0, pod.LastIndexOf('-'))];

    private static string OwnerOfPods(string kind, string workload) =>
        kind == Kinds.Deployment ? $"{workload}-{ReplicaSetHash}" : workload;
}
