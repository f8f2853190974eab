using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Health;

/// <summary>
/// A Kubernetes cluster that can only be read, with controllers for pods, volumes and endpoints. A stored object is
/// replaced and never changed, so copies of the cluster can share it.
/// </summary>
internal sealed class FakeKubernetes(string @namespace, DateTimeOffset now) : IKubernetesObjects
{
    private const string TemplateHash = "abc";

    private Dictionary<(string Kind, string Name), JsonObject> _objects = [];

    public string Namespace => @namespace;

    public TimeSpan ClockOffset { get; set; }

    public IReadOnlyList<JsonObject> All => [.. _objects.Values];

    /// <summary>Runs before each request with the kind that is read, and may delay or refuse the request.</summary>
    public Func<string, Task> BeforeRead { get; set; } = _ => Task.CompletedTask;

    /// <summary>A copy of the cluster, a minute later.</summary>
    public FakeKubernetes Later() => new(@namespace, now.AddMinutes(1)) { _objects = new(_objects) };

    public JsonObject? Find(string kind, string name) => _objects.GetValueOrDefault((kind, name));

    /// <summary>Stores a new object as the API server does.</summary>
    public void Create(JsonObject value, string manager = DeclaredObject.FieldManager)
    {
        var metadata = value["metadata"]!;
        metadata["uid"] = Guid.NewGuid().ToString();
        metadata["creationTimestamp"] = Timestamp;
        metadata["managedFields"] = new JsonArray(FieldsOf(manager, ownsReplicas: true));
        _objects[(value.Kind(), value.Name())] = value;
    }

    /// <summary>Creates an object of the namespace, with these fields besides its kind and its metadata.</summary>
    public void Create(string kind, string name, object fields, object? labels = null)
    {
        var value = ToJson(fields);
        value["kind"] = kind;
        value["metadata"] = ToJson(new { name, @namespace });
        if (labels is not null)
            value["metadata"]!["labels"] = ToJson(labels);
        Create(value, "controller");
    }

    /// <summary>Does what kubectl would do, and lets the controllers react.</summary>
    public void Apply(Tamper tamper, string kind, string name)
    {
        var edited = Tampers.Edit(tamper, kind, _objects[(kind, name)]);
        if (tamper is Tamper.Delete or Tamper.DeleteWithOrphans)
            Delete(kind, name, keepsPods: tamper == Tamper.DeleteWithOrphans);
        else if (tamper == Tamper.Duplicate || Tampers.Replaces(tamper, kind))
            Create(edited, "kubectl");
        else
            Update(tamper, edited);
        Reconcile();
    }

    /// <summary>The pods of a workload, or the pods that use a PVC or a PersistentVolume.</summary>
    public IEnumerable<string> PodsOf(string kind, string name)
    {
        if (kind == Kinds.Volume)
        {
            return OfKind(Kinds.Pvc).Where(pvc => VolumeOf(pvc) == name)
                .SelectMany(pvc => PodsOf(Kinds.Pvc, pvc.Name()));
        }

        return OfKind(Kinds.Pod)
            .Where(pod => kind == Kinds.Pvc ? PvcsOf(pod).Contains(name) : CreatorOf(pod) == $"{kind} {name}")
            .Select(pod => pod.Name());
    }

    public void Reconcile()
    {
        foreach (var workload in All.Where(value => Tampers.IsWorkload(value.Kind())))
            ReconcilePods(workload);
        foreach (var pvc in OfKind(Kinds.Pvc).Where(pvc => Find(Kinds.Volume, VolumeOf(pvc)) is null))
            Change(pvc, lost => lost["status"] = new JsonObject { ["phase"] = "Lost" });
        foreach (var slice in OfKind(Kinds.EndpointSlice))
            _objects.Remove((Kinds.EndpointSlice, slice.Name()));
        foreach (var service in OfKind(Kinds.Service))
            CreateEndpoints(service);
    }

    public Task<bool> IsServedAsync(string apiVersion, string kind, CancellationToken cancellationToken) =>
        Task.FromResult(true);

    public async Task<JsonObject?> GetAsync(KubeObjectRef value, CancellationToken cancellationToken)
    {
        await BeforeRead(value.Kind);
        var found = Find(value.Kind, value.Name);
        var isThere = Kinds.IsClusterWide(value.Kind) || found?.Namespace() == value.Namespace;
        return isThere ? found : null;
    }

    public Task<JsonObject?> GetMetadataAsync(KubeObjectRef value, CancellationToken cancellationToken) =>
        GetAsync(value, cancellationToken);

    public async Task<IReadOnlyList<JsonObject>> ListAsync(
        string apiVersion, string kind, string? labels, CancellationToken cancellationToken)
    {
        await BeforeRead(kind);
        return [.. OfKind(kind).Where(value => value.Namespace() == @namespace)];
    }

    public Task ApplyAsync(JsonObject value, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task TryAsync(JsonObject value, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task WaitAsync(
        JsonObject value, ReadinessOptions options, Action<string> report, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<LogLine> RunAsync(
        BackupJob job, string command, Action<string> report, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task DeletePodAsync(string pod, string uid, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task DeleteAsync(KubeObjectRef value, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    public static JsonObject ToJson(object value) => JsonSerializer.SerializeToNode(value)!.AsObject();

    public static IEnumerable<JsonNode> Items(JsonNode? list) => (list as JsonArray)?.OfType<JsonNode>() ?? [];

    private string Timestamp => now.UtcDateTime.ToString("s") + "Z";

    private List<JsonObject> OfKind(string kind) =>
        [.. _objects.Where(entry => entry.Key.Kind == kind).Select(entry => entry.Value)];

    private void Update(Tamper tamper, JsonObject edited)
    {
        var isScaled = tamper is Tamper.ScaleUp or Tamper.ScaleDown;
        var metadata = edited["metadata"]!;
        metadata["managedFields"] =
            new JsonArray(FieldsOf(DeclaredObject.FieldManager, !isScaled), FieldsOf("kubectl", isScaled));
        if (tamper == Tamper.MarkForDeletion)
            metadata["deletionTimestamp"] = Timestamp;
        _objects[(edited.Kind(), edited.Name())] = edited;
    }

    private void Delete(string kind, string name, bool keepsPods)
    {
        _objects.Remove((kind, name));
        if (!Tampers.IsWorkload(kind))
            return;

        // The orphans of a Deployment keep their ReplicaSet.
        foreach (var pod in PodsOf(kind, name))
        {
            if (!keepsPods)
                _objects.Remove((Kinds.Pod, pod));
            else if (kind == Kinds.StatefulSet)
                Change(_objects[(Kinds.Pod, pod)], orphan => orphan["metadata"]!.AsObject().Remove("ownerReferences"));
        }
    }

    private void Change(JsonObject value, Action<JsonObject> change)
    {
        var copy = value.DeepClone().AsObject();
        change(copy);
        _objects[(copy.Kind(), copy.Name())] = copy;
    }

    private void ReconcilePods(JsonObject workload)
    {
        var owner = workload.Kind() == Kinds.Deployment ? $"{workload.Name()}-{TemplateHash}" : workload.Name();
        var names = Enumerable.Range(0, (int)workload["spec"]!["replicas"]!).Select(index => $"{owner}-{index}");
        foreach (var surplus in PodsOf(workload.Kind(), workload.Name()).Except(names))
            _objects.Remove((Kinds.Pod, surplus));
        foreach (var name in names.Where(name => Find(Kinds.Pod, name) is null))
            CreatePod(workload, owner, name);
    }

    /// <summary>The pod only has what the reader looks at, which keeps thousands of cases fast.</summary>
    private void CreatePod(JsonObject workload, string owner, string name)
    {
        var template = workload["spec"]!["template"]!;
        var containers = Items(template["spec"]!["containers"]).Select(item => new
        {
            name = $"{item["name"]}",
            volumeMounts = item["volumeMounts"],
            env = Items(item["env"]).Where(variable => variable["valueFrom"]?["fieldRef"] is not null),
        });
        var claims = Items(workload["spec"]!["volumeClaimTemplates"]).Select(claim => $"{claim["metadata"]!["name"]}")
            .Select(claim => new { name = claim, persistentVolumeClaim = new { claimName = $"{claim}-{name}" } })
            .Select(volume => ToJson(volume));
        var volumes = Items(template["spec"]!["volumes"]).Concat(claims);
        var statuses = containers.Select(item => new { item.name, ready = true, state = new { running = new { } } });
        var conditions = new[] { Condition("PodScheduled"), Condition("Ready") };
        // The pods of a workload are on different nodes.
        var nodeName = $"node-{name.Split('-')[^1]}";
        if (Find(Kinds.Node, nodeName) is null)
            Create(Kinds.Node, nodeName, new { status = new { conditions = new[] { Condition("Ready") } } });
        var fields = new
        {
            spec = new { nodeName, containers, volumes },
            status = new { phase = "Running", conditions, containerStatuses = statuses },
        };
        Create(Kinds.Pod, name, fields, template["metadata"]!["labels"]);

        var pod = _objects[(Kinds.Pod, name)];
        var metadata = pod["metadata"]!;
        var isOfDeployment = workload.Kind() == Kinds.Deployment;
        var kind = isOfDeployment ? "ReplicaSet" : Kinds.StatefulSet;
        metadata["ownerReferences"] = new JsonArray(ToJson(new { kind, name = owner, controller = true }));
        metadata["annotations"] = ToJson(new { creator = $"{workload.Kind()} {workload.Name()}" });
        if (isOfDeployment)
            metadata["labels"]!["pod-template-hash"] = TemplateHash;
        else
            metadata["labels"]!["statefulset.kubernetes.io/pod-name"] = name;

        foreach (var pvc in PvcsOf(pod).Where(pvc => Find(Kinds.Pvc, pvc) is null))
        {
            Create(Kinds.Pvc, pvc, new { spec = new { volumeName = $"pv-{pvc}" } });
            Create(Kinds.Volume, $"pv-{pvc}", new { });
        }
    }

    private void CreateEndpoints(JsonObject service)
    {
        var selector = service["spec"]!["selector"]!.AsObject();
        var endpoints = OfKind(Kinds.Pod)
            .Where(pod => selector.All(term => (string?)pod["metadata"]!["labels"]![term.Key] == (string?)term.Value))
            .Select(pod => new { targetRef = new { kind = Kinds.Pod, name = pod.Name(), @namespace } });
        var labels = new JsonObject { ["kubernetes.io/service-name"] = service.Name() };
        Create(Kinds.EndpointSlice, service.Name(), new { endpoints }, labels);
    }

    private JsonObject Condition(string type) => ToJson(new { type, status = "True", lastTransitionTime = Timestamp });

    private static JsonObject FieldsOf(string manager, bool ownsReplicas)
    {
        var spec = new JsonObject { [ownsReplicas ? "f:replicas" : "f:template"] = new JsonObject() };
        return new JsonObject { ["manager"] = manager, ["fieldsV1"] = new JsonObject { ["f:spec"] = spec } };
    }

    private static string VolumeOf(JsonObject pvc) => (string)pvc["spec"]!["volumeName"]!;

    private static string? CreatorOf(JsonObject pod) => (string?)pod["metadata"]!["annotations"]!["creator"];

    private static IEnumerable<string> PvcsOf(JsonObject pod) => Items(pod["spec"]!["volumes"])
        .Select(volume => (string?)volume["persistentVolumeClaim"]?["claimName"]).OfType<string>();
}
