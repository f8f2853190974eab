using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Security;

/// <summary>
/// An API server of Kubernetes without controllers: it only keeps objects. Its refusals quote the whole request, like
/// those of some admission webhooks.
/// </summary>
internal sealed class ApiServer : IDisposable
{
    /// <summary>The volumes of a pod whose agent has a password that this server knows.</summary>
    public const string AgentVolumes = """[{ "name": "access", "secret": { "secretName": "of-agents" } }]""";

    private static readonly Dictionary<string, string[]> s_kinds = new()
    {
        ["api/v1"] =
        [
            "Namespace", "Node", "Secret", "ConfigMap", "Service", "ServiceAccount", "Pod", "PersistentVolumeClaim",
            "Event",
        ],
        ["apis/storage.k8s.io/v1"] = ["StorageClass"],
        ["apis/networking.k8s.io/v1"] = ["NetworkPolicy"],
        ["apis/discovery.k8s.io/v1"] = ["EndpointSlice"],
        ["apis/batch/v1"] = ["Job", "CronJob"],
        ["apis/apps/v1"] = ["StatefulSet", "Deployment", "ReplicaSet", "ControllerRevision"],
        ["apis/policy/v1"] = ["PodDisruptionBudget"],
        ["apis/monitoring.coreos.com/v1"] = ["ServiceMonitor", "PrometheusRule"],
    };

    private readonly HttpListener _listener = Listen();
    private readonly ConcurrentDictionary<string, JsonObject> _objects = new()
    {
        ["api/v1/namespaces/default"] = new JsonObject { ["metadata"] = new JsonObject { ["name"] = "default" } },
        ["api/v1/namespaces/default/serviceaccounts/default"] =
            new JsonObject { ["metadata"] = new JsonObject { ["uid"] = "the-identity" } },
        ["api/v1/namespaces/default/secrets/of-agents"] = new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = "of-agents" },
            ["data"] = new JsonObject { ["admin"] = "cGFzc3dvcmQ=" },
        },
    };

    public ApiServer() => _ = AnswerAsync();

    /// <summary>The kinds that it refuses.</summary>
    public string[] Refused { get; set; } = [];

    /// <summary>All requests, without the content of Secrets.</summary>
    public ConcurrentQueue<string> Requests { get; } = [];

    /// <summary>The Secrets; tests may change them.</summary>
    public IEnumerable<JsonObject> Secrets => _objects.Values.Where(one => (string?)one["kind"] == "Secret");

    /// <summary>The pods that it lists. No command can run in them.</summary>
    public JsonArray Pods { get; } = [];

    /// <summary>The other objects that it lists, by the last part of the path, such as "secrets".</summary>
    public Dictionary<string, JsonArray> Lists { get; } = [];

    /// <summary>What the answer to a request waits for.</summary>
    public Func<string, Task> Hold { get; set; } = _ => Task.CompletedTask;

    public string Kubeconfig =>
        ClosedCluster.Kubeconfig.Replace("http://127.0.0.1:1", _listener.Prefixes.Single().TrimEnd('/'));

    public void Dispose() => _listener.Close();

    private static HttpListener Listen()
    {
        for (var port = Random.Shared.Next(20_000, 30_000); ; port++)
        {
            var listener = new HttpListener { Prefixes = { $"http://127.0.0.1:{port}/" } };
            try
            {
                listener.Start();
                return listener;
            }
            catch (HttpListenerException)
            {
                // Another process uses this port.
            }
        }
    }

    private async Task AnswerAsync()
    {
        while (true)
        {
            var context = await _listener.GetContextAsync();
            _ = AnswerAsync(context);
        }
    }

    private async Task AnswerAsync(HttpListenerContext context)
    {
        using var reader = new StreamReader(context.Request.InputStream);
        var text = await reader.ReadToEndAsync();
        var body = text.Length == 0 ? null : JsonNode.Parse(text)!.AsObject();
        var kind = (string?)body?["kind"];
        var request = $"{context.Request.HttpMethod} {context.Request.RawUrl}";
        Requests.Enqueue(kind == "Secret" ? request : $"{request} {text}");
        await Hold(request);
        var (status, answer) = Refused.Contains(kind)
            ? (HttpStatusCode.UnprocessableContent, Failure($"admission webhook \"quotes\" denied the request: {text}"))
            : Answer(context.Request, body);
        context.Response.StatusCode = (int)status;
        context.Response.ContentType = "application/json";
        await context.Response.OutputStream.WriteAsync(Encoding.UTF8.GetBytes(answer.ToJsonString()));
        context.Response.Close();
    }

    private (HttpStatusCode Status, JsonObject Answer) Answer(HttpListenerRequest request, JsonObject? body)
    {
        var path = request.Url!.AbsolutePath.Trim('/');
        var version = s_kinds.Keys.FirstOrDefault(path.StartsWith) ?? path;
        var names = path.Split('/').Length - version.Split('/').Length;
        switch (request.HttpMethod)
        {
            // The preflight then skips its checks of nodes, storage classes and versions.
            case "GET" when path is "api/v1/nodes" or "api/v1/nodes/n1" or "apis" || path.Contains("/storageclass"):
                return (HttpStatusCode.Forbidden, Failure($"{path} is forbidden"));
            case "GET" when names == 0:
                return (HttpStatusCode.OK, new JsonObject { ["resources"] = KindsOf(version) });
            case "GET" when path.EndsWith("/portforward", StringComparison.Ordinal):
                return (HttpStatusCode.Forbidden, Failure("pods/portforward is forbidden"));
            case "GET" when path.EndsWith("/pods", StringComparison.Ordinal):
                return (HttpStatusCode.OK, new JsonObject { ["items"] = Pods.DeepClone() });
            case "GET" when names % 2 == 1:
                var items = Lists.GetValueOrDefault(path.Split('/')[^1], []);
                return (HttpStatusCode.OK, new JsonObject { ["items"] = items.DeepClone() });
            case "POST":
                return (HttpStatusCode.Created, new JsonObject { ["status"] = new JsonObject { ["allowed"] = true } });
            case "PATCH" when body!["metadata"] is null:
                return (HttpStatusCode.OK, Merge(_objects[path], body));
            case "PATCH":
                return (HttpStatusCode.OK, Apply(path, body!, request.QueryString["dryRun"] is not null));
            case "DELETE":
                return (HttpStatusCode.OK, _objects.TryRemove(path, out var deleted) ? deleted : []);
            default:
                return _objects.TryGetValue(path, out var found)
                    ? (HttpStatusCode.OK, found) : (HttpStatusCode.NotFound, Failure($"{path} not found"));
        }
    }

    private JsonObject Apply(string path, JsonObject value, bool isDryRun)
    {
        value["metadata"]!["uid"] = path;
        if (value["stringData"] is JsonObject texts)
        {
            value.Remove("stringData");
            value["data"] = new JsonObject(texts.Select(text => KeyValuePair.Create(
                text.Key, (JsonNode?)Convert.ToBase64String(Encoding.UTF8.GetBytes((string)text.Value!)))));
        }

        if (!isDryRun)
            _objects[path] = value;
        return value;
    }

    /// <summary>Applies a merge patch of the entries of a ConfigMap.</summary>
    private static JsonObject Merge(JsonObject found, JsonObject patch)
    {
        lock (found)
        {
            foreach (var (field, entries) in patch)
            {
                var stored = found[field] ??= new JsonObject();
                foreach (var (key, value) in entries!.AsObject())
                    stored[key] = value?.DeepClone();
            }

            return found.DeepClone().AsObject();
        }
    }

    private static JsonArray KindsOf(string version) => new(
    [
        .. s_kinds.GetValueOrDefault(version, []).Select(kind => new JsonObject
        {
            ["kind"] = kind,
            ["name"] = kind.ToLowerInvariant() + "s",
            ["namespaced"] = kind is not ("Namespace" or "Node" or "StorageClass"),
        }),
    ]);

    private static JsonObject Failure(string message) => new() { ["kind"] = "Status", ["message"] = message };
}
