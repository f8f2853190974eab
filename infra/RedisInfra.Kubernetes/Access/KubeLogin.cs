using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using k8s;
using k8s.Authentication;
using k8s.Exceptions;

namespace RedisInfra.Kubernetes;

/// <summary>
/// Sends requests, and opens WebSockets, as the kubeconfig describes: with its certificates, its proxy and its
/// credentials.
/// </summary>
internal sealed class KubeLogin : DelegatingHandler
{
    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromSeconds(15);
    private readonly ServiceClientCredentials? _credentials;
    private readonly RenewedLogin? _renewed;
    private readonly IReadOnlyList<(string Name, string Value)> _headers;

    private KubeLogin(KubeconfigEntry entry)
    {
        var (context, cluster, user) = entry;
        SocketsHttpHandler? sockets = null;
        _renewed = RenewedLogin.For(entry);
        var certificate = user.Text("client-certificate-data");
        var key = user.Text("client-key-data");
        var client = new k8s.Kubernetes(new KubernetesClientConfiguration
        {
            Host = context.Server,
            SkipTlsVerify = cluster.Text("insecure-skip-tls-verify") == "true",
            ClientCertificateData = certificate,
            ClientCertificateFilePath = certificate is null ? user.Text("client-certificate") : null,
            ClientCertificateKeyData = key,
            ClientKeyFilePath = key is null ? user.Text("client-key") : null,
            TokenProvider = user.Text("tokenFile") is { } file ? new TokenFileAuth(file) : _renewed,
            AccessToken = user.Text("token"),
            Username = user.Text("username"),
            Password = user.Text("password"),
            FirstMessageHandlerSetup = handler =>
            {
                sockets = handler;
                SetUp(handler, cluster);
            },
        });
        if (_renewed is not null)
        {
            var selectFromKubeconfig = sockets!.SslOptions.LocalCertificateSelectionCallback;
            sockets.SslOptions.LocalCertificateSelectionCallback = (sender, host, local, remote, issuers) =>
                _renewed.Certificate ?? selectFromKubeconfig?.Invoke(sender, host, local, remote, issuers)!;
        }

        _credentials = client.Credentials;
        _headers = [.. Headers(cluster, user)];
        InnerHandler = sockets!;
    }

    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">
    /// RI4002: a certificate or a key can't be read.
    /// </exception>
    public static KubeLogin Open(KubeconfigEntry entry)
    {
        try
        {
            return new KubeLogin(entry);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or FormatException
            or ArgumentException or CryptographicException or KubeConfigException)
        {
            throw KubeErrors.BadLogin(entry.Context.Name, exception.Message);
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await SendOnceAsync(request, cancellationToken);
        if (_renewed is null || response.StatusCode != HttpStatusCode.Unauthorized)
            return response;

        // The token was revoked, or has expired without an announced time.
        _renewed.Forget(request.Headers.Authorization);
        response.Dispose();
        return await SendOnceAsync(request, cancellationToken);
    }

    private async Task<HttpResponseMessage> SendOnceAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        foreach (var (name, value) in _headers)
        {
            request.Headers.Remove(name);
            request.Headers.TryAddWithoutValidation(name, value);
        }

        if (_credentials is not null)
            await _credentials.ProcessHttpRequestAsync(request, cancellationToken);

        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            // .NET reports a connect timeout as a cancellation, which callers would mistake for a cancellation by the
            // user.
            throw new HttpRequestException($"no connection within {s_connectTimeout.TotalSeconds:0} s", exception);
        }
    }

    private static void SetUp(SocketsHttpHandler sockets, JsonObject cluster)
    {
        sockets.UseCookies = false;
        sockets.AllowAutoRedirect = false;
        sockets.AutomaticDecompression = DecompressionMethods.All;
        sockets.ConnectTimeout = s_connectTimeout;
        sockets.Proxy = ClusterProxy.Create(cluster);
        sockets.SslOptions.CertificateChainPolicy = CaCertificates.ReadPolicy(cluster);
    }

    private static IEnumerable<(string Name, string Value)> Headers(JsonObject cluster, JsonObject user)
    {
        if (cluster.Text("tls-server-name") is { } name)
        {
            yield return ("Host", name); // .NET checks the certificate against it
        }

        if (user.Text("as") is { } impersonated)
            yield return ("Impersonate-User", impersonated);

        if (user.Text("as-uid") is { } uid)
            yield return ("Impersonate-Uid", uid);

        if (user["as-groups"] is JsonArray { Count: > 0 } groups)
            yield return ("Impersonate-Group", SingleValue("as-groups", groups));

        foreach (var (key, values) in user.Map("as-user-extra") ?? [])
        {
            var value = SingleValue(key, values as JsonArray ?? []);
            yield return ($"Impersonate-Extra-{Uri.EscapeDataString(key)}", value);
        }
    }

    /// <summary>
    /// The only value of a key. .NET would send several in one header, which the API server reads as one value.
    /// </summary>
    private static string SingleValue(string key, JsonArray values) => values.Count == 1
        ? (string?)values[0] ?? ""
        : throw new FormatException($"{key} has {values.Count} values; only one can be sent");
}
