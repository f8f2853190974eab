using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace RedisInfra.Provider.Tests.Preflight;

/// <summary>An API server on loopback with the namespace "prod". Its user has no permissions elsewhere.</summary>
internal sealed class FakeCluster : IDisposable
{
    private const string Kinds = """
        { "resources": [
            { "name": "namespaces", "kind": "Namespace", "namespaced": false },
            { "name": "serviceaccounts", "kind": "ServiceAccount", "namespaced": true },
            { "name": "configmaps", "kind": "ConfigMap", "namespaced": true },
            { "name": "secrets", "kind": "Secret", "namespaced": true },
            { "name": "services", "kind": "Service", "namespaced": true } ] }
        """;

    private const string Labels = """{ "app.kubernetes.io/managed-by": "redisinfra" }""";
    private const string Account = "serviceaccounts/default";
    private const string Namespace = "/api/v1/namespaces/prod/";
    private readonly HttpListener _listener = new();

    public FakeCluster()
    {
        using (var free = new TcpListener(IPAddress.Loopback, 0))
        {
            free.Start();
            Server = $"http://{free.LocalEndpoint}/";
        }

        _listener.Prefixes.Add(Server);
        _listener.Start();
        Identity = Guid.NewGuid().ToString();
        _ = ServeAsync();
    }

    public string Server { get; }

    /// <summary>The uids of its objects, by a path such as "configmaps/name".</summary>
    public ConcurrentDictionary<string, string> Uids { get; } = [];

    public string Identity { get => Uids[Account]; set => Uids[Account] = value; }

    /// <summary>Whether it refuses to show objects.</summary>
    public bool Forbids { get; set; }

    /// <summary>The requests for objects, except those for its identity.</summary>
    public ConcurrentQueue<string> Requests { get; } = [];

    /// <summary>Runs when its identity is asked for.</summary>
    public Action? Identified { get; set; }

    public string Kubeconfig => $$"""
        current-context: own
        clusters: [{ name: own, cluster: { server: "{{Server}}" } }]
        contexts: [{ name: own, context: { cluster: own } }]
        """;

    public void Dispose() => _listener.Close();

    private async Task ServeAsync()
    {
        while (_listener.IsListening)
        {
            var context = await _listener.GetContextAsync();
            var (status, body) = Answer(context.Request.HttpMethod, context.Request.Url!.AbsolutePath);
            (context.Response.StatusCode, context.Response.ContentType) = (status, "application/json");
            context.Response.Close(Encoding.UTF8.GetBytes(body), willBlock: false);
        }
    }

    private (int Status, string Body) Answer(string method, string path)
    {
        if (path is "/version" or "/api/v1")
            return (200, Kinds);
        if (Forbids || !path.StartsWith(Namespace, StringComparison.Ordinal))
            return (403, """{ "kind": "Status", "reason": "Forbidden", "message": "forbidden" }""");
        var name = path[Namespace.Length..];
        if (name == Account)
            Identified?.Invoke();
        else
            Requests.Enqueue($"{method} {name}");
        if (Uids.TryGetValue(name, out var uid))
            return (200, $$"""{ "metadata": { "uid": "{{uid}}", "labels": {{Labels}} } }""");
        return method == "GET" && name.Contains('/')
            ? (404, """{ "kind": "Status", "reason": "NotFound" }""")
            : (200, """{ "metadata": {}, "items": [] }""");
    }
}
