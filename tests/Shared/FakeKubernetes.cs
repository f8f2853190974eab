using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Tests;

/// <summary>
/// A Kubernetes cluster that keeps objects and has no controllers: pods only exist if a test arranges them, and a test
/// says what their agents and Jobs answer. Requests replace a stored object, and never change it.
/// </summary>
internal sealed partial class FakeKubernetes
{
    private int _services;

    /// <summary>The objects by keys such as "Pod prod/cache-0" and "Node /node-a".</summary>
    public IDictionary<string, JsonObject> Objects { get; private init; } =
        new ConcurrentDictionary<string, JsonObject>();

    /// <summary>The kinds of operators that are installed, such as "cert-manager.io/v1/Certificate".</summary>
    public HashSet<string> CustomKinds { get; private init; } = [];

    public string Identity { get; set; } = "fake-cluster";

    public TimeSpan ClockOffset { get; set; }

    /// <summary>The creation time of new objects.</summary>
    public DateTimeOffset Now { get; set; } = TimeProvider.System.GetUtcNow();

    /// <summary>Why the cluster can't be opened; null if it can.</summary>
    public Exception? ConnectFailure { get; set; }

    /// <summary>What RBAC forbids: a whole kind, such as "Node", or one verb, such as "patch Pod".</summary>
    public string[] Forbidden { get; set; } = [];

    /// <summary>The answer to every apply, including dry runs; null if they are accepted.</summary>
    public KubeException? Refusal { get; set; }

    /// <summary>Whether PodDisruptionBudgets allow evictions.</summary>
    public bool AllowsEvictions { get; set; } = true;

    /// <summary>The requests that RBAC has allowed, in order.</summary>
    public ConcurrentQueue<Request> Requests { get; } = [];

    /// <summary>What happens just before a request is answered. It may throw.</summary>
    public Action<Request>? Requested { get; set; }

    /// <summary>What each request waits for.</summary>
    public Func<Request, Task> Delay { get; set; } = _ => Task.CompletedTask;

    /// <summary>What happens after an object has been deleted or evicted.</summary>
    public Action<KubeObjectRef>? Deleted { get; set; }

    /// <summary>The reason why a wait for an object fails; null if it ends at once.</summary>
    public Func<JsonObject, Exception?> WhyNotReady { get; set; } = _ => null;

    /// <summary>The reply of the agent in the pod with this name; null if no agent can be reached.</summary>
    public Func<string, AgentCall, AgentReply>? Agent { get; set; }

    /// <summary>The Jobs that have run.</summary>
    public List<(BackupJob Job, string Command)> Jobs { get; } = [];

    /// <summary>How every Job fails; null when they succeed.</summary>
    public DiagnosticException? JobFailure { get; set; }

    /// <summary>The result of every Job that succeeds.</summary>
    public string JobResult { get; set; } = "done";

    /// <summary>The warnings of every Job that succeeds.</summary>
    public IReadOnlyList<Diagnostic> JobWarnings { get; set; } = [];

    public string Timestamp => $"{Now.UtcDateTime:s}Z";

    /// <summary>The reply of an agent whose server gives this answer to INFO, and saves no snapshots.</summary>
    public static AgentReply Reporting(string info) => AgentReply.Done with { Server = new(info, "", false, 0) };

    public static JsonObject ToJson(object value) => JsonSerializer.SerializeToNode(value)!.AsObject();

    public static IEnumerable<JsonNode> Items(JsonNode? list) => (list as JsonArray)?.OfType<JsonNode>() ?? [];

    public static string KeyOf(string kind, string? @namespace, string name) =>
        $"{kind} {(IsClusterWide(kind) ? "" : @namespace)}/{name}";

    public static string KeyOf(JsonObject value) => KeyOf(value.Kind(), value.Namespace(), value.Name());

    public IKubeClient Open(string @namespace = "prod") =>
        ConnectFailure is null ? new Client(this, @namespace) : throw ConnectFailure;

    public ProviderEnvironment Environment(TimeProvider? time = null) => new(
        time ?? TimeProvider.System, (settings, _) => Task.FromResult(Open(settings.Namespace)), EngineGone: default);

    /// <summary>A provider for one run in this cluster.</summary>
    public RedisInfraProvider Provider(FakeEngine engine, TimeProvider? time = null) => new(engine, Environment(time));

    /// <summary>A provider whose run has checked the Preflight of the deployment that these inputs name.</summary>
    public RedisInfraProvider ProviderAfterPreflight(
        FakeEngine engine, ImmutableDictionary<string, PropertyValue> inputs)
    {
        const string Type = "redisinfra:index:Preflight";
        var environment = Environment();
        environment.Declared.Add(new($"urn:pulumi:dev::shop::{Type}::preflight"), Type, inputs);
        return new(engine, environment);
    }

    /// <summary>Another cluster that starts with the same objects, a minute later. They are shared.</summary>
    public FakeKubernetes Later() => new()
    {
        Objects = new ConcurrentDictionary<string, JsonObject>(Objects),
        CustomKinds = [.. CustomKinds],
        Now = Now.AddMinutes(1),
    };

    public JsonObject? Find(string kind, string name, string? @namespace = "prod") =>
        Objects.TryGetValue(KeyOf(kind, @namespace, name), out var found) ? found : null;

    /// <summary>The objects of a kind in the order of their names; by default from all namespaces.</summary>
    public List<JsonObject> OfKind(string kind, string @namespace = "")
    {
        var prefix = @namespace == "" ? $"{kind} " : KeyOf(kind, @namespace, name: "");
        var found = Objects.Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal));
        return [.. found.OrderBy(entry => entry.Key, StringComparer.Ordinal).Select(entry => entry.Value)];
    }

    /// <summary>
    /// Creates or updates an object, and returns the stored copy. No field has an owner here: the manifest's metadata
    /// is merged into the object, and its other top-level fields replace the stored fields.
    /// </summary>
    public JsonObject Apply(JsonObject manifest)
    {
        var old = Find(manifest.Kind(), manifest.Name(), manifest.Namespace());
        var stored = old?.DeepClone().AsObject() ?? [];
        foreach (var (field, _) in manifest.Where(entry => entry.Key != "metadata"))
            stored.Remove(field);
        Merge(stored, manifest);
        AddServerFields(stored, old);
        return Objects[KeyOf(stored)] = stored;
    }

    private void AddServerFields(JsonObject stored, JsonObject? old)
    {
        if (stored.Kind() == Kinds.Service && stored["spec"] is JsonObject spec)
            spec["clusterIP"] ??= (string?)old?["spec"]?["clusterIP"] ?? NextServiceIp();
        if (stored["stringData"]?.As<Dictionary<string, string>>() is { } texts)
        {
            stored.Remove("stringData");
            stored["data"] = ObjectFacts.SecretData(texts);
        }

        var metadata = stored["metadata"]!;
        if (old is null)
        {
            metadata["uid"] = $"{Guid.NewGuid()}";
            metadata["creationTimestamp"] = Timestamp;
        }

        if (!JsonNode.DeepEquals(old?["spec"], stored["spec"]))
            metadata["generation"] = (old?.Metadata().Generation ?? 0) + 1;
        if (IsClusterWide(stored.Kind()))
            metadata.AsObject().Remove("namespace");
    }

    private string NextServiceIp()
    {
        var number = Interlocked.Increment(ref _services);
        return $"10.96.{number / 256}.{number % 256}";
    }

    /// <summary>A JSON merge patch (RFC 7386).</summary>
    private static void Merge(JsonObject target, JsonObject patch)
    {
        foreach (var (field, value) in patch)
        {
            if (value is null)
                target.Remove(field);
            else if (value is JsonObject fields && target[field] is JsonObject existing)
                Merge(existing, fields);
            else
                target[field] = value.DeepClone();
        }
    }

    private static bool IsClusterWide(string kind) =>
        Kinds.IsClusterWide(kind) || kind is "Namespace" or "StorageClass";

    /// <param name="Verb">
    /// One of get, list, apply, dry-run, patch, delete, evict, tunnel, call, wait, review and discover.
    /// </param>
    /// <param name="Name">The name of the object; "" for a list.</param>
    internal sealed record Request(string Verb, string Kind, string Namespace, string Name)
    {
        /// <summary>The manifest, the patch, the options of a deletion, or the call of an agent.</summary>
        public object? Body { get; init; }

        public override string ToString() => $"{Verb} {Kind} {Name}".TrimEnd();
    }
}
