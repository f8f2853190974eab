using System.Net;
using System.Net.Http.Headers;
using System.Net.Mime;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s.Models;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes;

/// <summary>
/// A client of the Kubernetes API. It sends JSON, and reads JSON or typed models. Idempotent requests are repeated
/// after a lost connection or a temporary error of the server. Safe for concurrent use.
/// </summary>
public sealed partial class KubeClient : IKubeClient, IAsyncDisposable
{
    private static readonly TimeSpan s_checkTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The time for the headers of a response, with all retries, and again for its body. The API server ends requests
    /// after a minute, so a request that takes this long has lost its connection.
    /// </summary>
    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromMinutes(3);

    /// <summary>A smaller difference between the clocks may only be the delay of the API server's response.</summary>
    private static readonly TimeSpan s_minClockOffset = s_checkTimeout;

    private readonly HttpMessageInvoker _http;
    private readonly Uri _server;
    private readonly RetryPolicy _retry;
    private readonly Discovery _discovery;
    private readonly TimeProvider _time;
    private int _disposed;

    internal KubeClient(HttpMessageHandler handler, KubeContext context, TimeProvider time)
    {
        _http = new HttpMessageInvoker(handler);
        _server = new Uri(context.Server.TrimEnd('/') + '/'); // it may have a path
        _time = time;
        _retry = new RetryPolicy(time);
        _discovery = new Discovery((path, cancellationToken) => TryGetPathAsync(path, cancellationToken));
        Gate = new RequestGate(time);
        Context = context;
        Outages = new NodeOutages(this);
    }

    public NodeOutages Outages { get; }

    private RequestGate Gate { get; init; }

    public KubeContext Context { get; }

    public TimeProvider Time => _time;

    public TimeSpan ClockOffset { get; private set; }

    /// <summary>Logs in to the cluster of <paramref name="target"/> and checks that it answers.</summary>
    /// <exception cref="UnreachableException">
    /// RI4002 to RI4006: no login plugin, kubeconfig or context, no answer within 30 s, or the credentials are refused.
    /// RI4010 and RI4011: the cluster's identity isn't the expected identity, or can't be read.
    /// </exception>
    public static async Task<KubeClient> ConnectAsync(
        KubeTarget target, TimeProvider? time = null, CancellationToken cancellationToken = default)
    {
        var entry = await KubeconfigEntry.FindAsync(target, cancellationToken);
        var client = new KubeClient(KubeLogin.Open(entry), entry.Context, time ?? TimeProvider.System);
        try
        {
            await client.CheckTargetAsync(target, cancellationToken);
            return client;
        }
        catch
        {
            await client.DisposeAsync();
            throw;
        }
    }

    public async Task<ClusterIdentity> IdentityAsync(CancellationToken cancellationToken)
    {
        var account = await TryGetPathAsync(
            $"api/v1/namespaces/{Uri.EscapeDataString(Context.Namespace)}/serviceaccounts/default", cancellationToken);
        var identity = new ClusterIdentity(Context, (string?)account?["metadata"]?["uid"]);
        // A missing identity isn't cached, because the namespace may be created at any moment.
        _seen = account is null ? null : new(identity, _time.GetTimestamp());
        return identity;
    }

    public async Task<JsonObject> GetVersionAsync(CancellationToken cancellationToken) =>
        await TryGetPathAsync("version", cancellationToken)
        ?? throw new KubeException(HttpStatusCode.NotFound, "NotFound", $"{Context.Server} has no version");

    public async Task<string> ClusterDomainAsync(CancellationToken cancellationToken)
    {
        var nodes = await ListAsync("v1", "Node", "", null, cancellationToken);
        if (nodes.Items.FirstOrDefault(IsReadyNode)?.Name() is not { } name)
            return "";
        var found = await TryGetPathAsync($"api/v1/nodes/{name}/proxy/configz", cancellationToken);
        return ((string?)found?["kubeletconfig"]?["clusterDomain"] ?? "").TrimEnd('.');
    }

    public Task<KubeResource?> FindResourceAsync(string apiVersion, string kind, CancellationToken cancellationToken) =>
        _discovery.FindAsync(apiVersion, kind, cancellationToken);

    /// <summary>The resource for a kind.</summary>
    /// <exception cref="DiagnosticException">RI4008, with the versions that are served.</exception>
    public async Task<KubeResource> ResolveAsync(string apiVersion, string kind, CancellationToken cancellationToken) =>
        await FindResourceAsync(apiVersion, kind, cancellationToken) ?? throw KubeErrors.NotServed(
            apiVersion, kind, await ServedVersionsAsync(apiVersion, kind, cancellationToken));

    private Task<IReadOnlyList<string>> ServedVersionsAsync(
        string apiVersion, string kind, CancellationToken cancellationToken) => _discovery.ServedVersionsAsync(
            apiVersion.Contains('/') ? apiVersion[..apiVersion.IndexOf('/')] : "", kind, cancellationToken);

    /// <summary>Closes the connections.</summary>
    public ValueTask DisposeAsync()
    {
        if (_sharedSince is null && Interlocked.Exchange(ref _disposed, 1) == 0)
            _http.Dispose();

        return ValueTask.CompletedTask;
    }

    private async Task RequireAsync(string identity, CancellationToken cancellationToken)
    {
        try
        {
            // If the context leads to a different cluster, the expected cluster counts as unreachable. It may have been
            // replaced.
            var found = RecentIdentity ?? await IdentityAsync(cancellationToken);
            if (found.Uid != identity)
                throw new UnreachableException(found.Mismatch(identity));
        }
        catch (KubeException exception)
        {
            throw new UnreachableException(
                ClusterIdentity.Unread(Context.Namespace, exception.Message, identity));
        }
    }

    /// <summary>Checks that the API server answers and accepts the credentials, and reads its clock.</summary>
    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(s_checkTimeout);
        try
        {
            using var response = await _http.SendAsync(
                Request(HttpMethod.Get, "version", null, MediaTypeNames.Application.Json), deadline.Token);
            if (response.StatusCode == HttpStatusCode.Unauthorized)
                throw KubeErrors.Unauthorized(Context.Name, Context.Server, "401 Unauthorized");

            if (response.StatusCode >= HttpStatusCode.InternalServerError)
            {
                var text = await response.Content.ReadAsStringAsync(deadline.Token);
                throw KubeErrors.NoAnswer(Context.Name, Context.Server, Describe(response, text));
            }

            var offset = (response.Headers.Date - _time.GetUtcNow()) ?? TimeSpan.Zero;
            ClockOffset = offset.Duration() > s_minClockOffset ? offset : TimeSpan.Zero;
        }
        catch (HttpRequestException exception)
        {
            throw KubeErrors.NoAnswer(Context.Name, Context.Server, Reason(exception));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw KubeErrors.NoAnswer(
                Context.Name, Context.Server, $"no response within {s_checkTimeout.TotalSeconds:0} s");
        }
    }

    private static bool IsReadyNode(JsonObject node) => node.As<V1Node>().ToObserved().IsReady;

    private async Task<JsonObject?> TryGetPathAsync(
        string path, CancellationToken cancellationToken, string accept = MediaTypeNames.Application.Json)
    {
        try
        {
            return await SendAsync(HttpMethod.Get, path, null, isIdempotent: true, cancellationToken, accept: accept);
        }
        catch (KubeException exception) when (exception.IsNotFound)
        {
            return null;
        }
    }

    private async Task<JsonObject> SendAsync(
        HttpMethod method, string path, JsonObject? body, bool isIdempotent, CancellationToken cancellationToken,
        string mediaType = MediaTypeNames.Application.Json, Action<string>? warned = null,
        string accept = MediaTypeNames.Application.Json)
    {
        using var place = method == HttpMethod.Get ? await Gate.EnterAsync(cancellationToken) : null;
        using var response = await NoteAnswerAsync(
            place, OpenAsync(method, path, body, isIdempotent, cancellationToken, mediaType, accept));
        foreach (var warning in response.Headers.Warning)
        {
            warned?.Invoke(Regex.Replace(warning.Text[1..^1], @"\\(.)", "$1")); // it is quoted
        }

        await using var stream = await response.Content.ReadAsStreamAsync(cancellationToken);
        var node = await WithDeadlineAsync(
            deadline => JsonNode.ParseAsync(stream, cancellationToken: deadline), cancellationToken);
        return node as JsonObject
            ?? throw new KubeException(response.StatusCode, "BadAnswer", $"{method} /{path} gave no JSON object");
    }

    /// <summary>"Not found" and "forbidden" are answers, too.</summary>
    private static async Task<HttpResponseMessage> NoteAnswerAsync(
        RequestGate.Place? place, Task<HttpResponseMessage> request)
    {
        try
        {
            var response = await request;
            place?.NoteAnswer();
            return response;
        }
        catch (KubeException refusal) when (refusal.IsNotFound || refusal.IsForbidden)
        {
            place?.NoteAnswer();
            throw;
        }
    }

    private async Task<T> WithDeadlineAsync<T>(
        Func<CancellationToken, Task<T>> request, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(s_requestTimeout, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        try
        {
            return await request(either.Token);
        }
        catch (OperationCanceledException)
            when (deadline.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new KubeException(
                0, "NoAnswer", $"{Context.Server} doesn't answer within {s_requestTimeout.TotalMinutes} min");
        }
    }

    /// <summary>Sends a request, and returns the response with its body unread. Throws for an error status.</summary>
    private async Task<HttpResponseMessage> OpenAsync(
        HttpMethod method, string path, JsonObject? body, bool isIdempotent, CancellationToken cancellationToken,
        string mediaType = MediaTypeNames.Application.Json, string accept = MediaTypeNames.Application.Json)
    {
        ObjectDisposedException.ThrowIf(_disposed != 0, this);
        var bytes = body is null ? null : Encoding.UTF8.GetBytes(body.ToJsonString());
        HttpResponseMessage response;
        try
        {
            response = await WithDeadlineAsync(
                deadline => _retry.SendAsync(
                    attempt => _http.SendAsync(Request(method, path, bytes, mediaType, accept), attempt),
                    isIdempotent, deadline),
                cancellationToken);
        }
        catch (HttpRequestException exception)
        {
            throw new KubeException(
                0, "NoAnswer", $"{Context.Server} doesn't answer: {Reason(exception)}", null, exception);
        }

        if (response.IsSuccessStatusCode)
            return response;

        using (response)
        {
            var text = await WithDeadlineAsync(response.Content.ReadAsStringAsync, cancellationToken);
            if (response.StatusCode >= HttpStatusCode.InternalServerError
                && response.Content.Headers.ContentType?.MediaType != MediaTypeNames.Application.Json)
            {
                // A load balancer or proxy in between answered: it couldn't reach the server.
                throw new KubeException(
                    response.StatusCode, "NoAnswer", $"{Context.Server} doesn't answer: {Describe(response, text)}");
            }

            throw KubeException.From(
                response.StatusCode, text,
                $"{method} /{path.Split('?')[0]} gave {(int)response.StatusCode} {response.ReasonPhrase}",
                Redaction.For(body));
        }
    }

    private static string Describe(HttpResponseMessage response, string text) =>
        text.Length > 0 ? KubeErrors.OneLine(text) : $"{(int)response.StatusCode} {response.ReasonPhrase}";

    /// <summary>
    /// The message of the inner exception that has the reason, such as what is wrong with a certificate.
    /// </summary>
    private static string Reason(Exception exception)
    {
        while (exception is { InnerException: { } inner } && exception.Message.Contains("inner exception"))
            exception = inner;

        return KubeErrors.OneLine(exception.Message);
    }

    private HttpRequestMessage Request(
        HttpMethod method, string path, byte[]? body, string mediaType, string accept = MediaTypeNames.Application.Json)
    {
        // HTTP/2 where the server has it: watches and requests then share a connection.
        var request = new HttpRequestMessage(method, new Uri(_server, path)) { Version = HttpVersion.Version20 };
        request.Headers.Accept.ParseAdd(accept);
        if (body is not null)
        {
            request.Content = new ByteArrayContent(body);
            request.Content.Headers.ContentType = new MediaTypeHeaderValue(mediaType);
        }

        return request;
    }

    private static string Query(params IEnumerable<(string Name, string? Value)> parts)
    {
        var text = string.Join('&', parts.Where(part => part.Value is not null)
            .Select(part => $"{part.Name}={Uri.EscapeDataString(part.Value!)}"));
        return text.Length == 0 ? "" : "?" + text;
    }
}
