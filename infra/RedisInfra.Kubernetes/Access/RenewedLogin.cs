using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Http.Headers;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using k8s.Authentication;

namespace RedisInfra.Kubernetes;

/// <summary>
/// A login that expires. All clients of this process share it, and it is renewed when it has expired or was refused.
/// Its data has the fields of an ExecCredential's status.
/// </summary>
internal abstract class RenewedLogin(JsonObject? credential) : ITokenProvider
{
    private static readonly TimeSpan s_margin = TimeSpan.FromSeconds(30);
    private static readonly ConcurrentDictionary<string, RenewedLogin> s_known = new();
    private readonly SemaphoreSlim _renewing = new(1, 1);
    private JsonObject? _credential = credential;

    /// <summary>The latest client certificate; null when there are only tokens.</summary>
    public X509Certificate2? Certificate { get; private set; }

    /// <summary>The login of the context's user; null when the kubeconfig's credentials don't expire.</summary>
    public static RenewedLogin? For(KubeconfigEntry entry)
    {
        var key = $"{entry.Context.Name} {entry.Cluster.ToJsonString()} {entry.User.ToJsonString()}";
        if (entry.User.Map("exec") is { } exec)
            return s_known.GetOrAdd(key, _ => new LoginPlugin(entry.Context.Name, exec, entry.Cluster));
        if (entry.User.Map("auth-provider")?.Map("config") is { } config)
            return s_known.GetOrAdd(key, _ => new OidcLogin(entry.Context.Name, config));
        return null;
    }

    public async Task<AuthenticationHeaderValue?> GetAuthenticationHeaderAsync(CancellationToken cancellationToken)
    {
        await _renewing.WaitAsync(cancellationToken);
        try
        {
            if (_credential is null || HasExpired(_credential))
            {
                _credential = await RenewAsync(cancellationToken);
                Certificate = _credential.Text("clientCertificateData") is { } certificate
                    ? X509Certificate2.CreateFromPem(certificate, _credential.Text("clientKeyData")) : null;
            }

            return _credential.Text("token") is { } token ? new AuthenticationHeaderValue("Bearer", token) : null;
        }
        finally
        {
            _renewing.Release();
        }
    }

    /// <summary>
    /// Drops a credential that was refused, so that the next request renews it. Does nothing if it was already renewed
    /// since the refused request was sent.
    /// </summary>
    public void Forget(AuthenticationHeaderValue? refused)
    {
        if (_credential?.Text("token") == refused?.Parameter)
            _credential = null;
    }

    protected abstract Task<JsonObject> RenewAsync(CancellationToken cancellationToken);

    private static bool HasExpired(JsonObject credential) =>
        credential.Text("expirationTimestamp") is { } end
        && DateTimeOffset.Parse(end, CultureInfo.InvariantCulture) - s_margin < TimeProvider.System.GetUtcNow();
}
