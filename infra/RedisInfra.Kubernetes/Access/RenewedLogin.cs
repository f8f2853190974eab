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
internal abstract class RenewedLogin(JsonObject? given) : ITokenProvider
{
    private static readonly TimeSpan s_margin = TimeSpan.FromSeconds(30);
    private static readonly ConcurrentDictionary<string, RenewedLogin> s_known = new();
    private readonly SemaphoreSlim _renewing = new(1, 1);
    private JsonObject? _given = given;

    /// <summary>The latest client certificate; null when there are only tokens.</summary>
    public X509Certificate2? Certificate { get; private set; }

    /// <summary>The login of the context's user; null when the kubeconfig's credentials don't expire.</summary>
    public static RenewedLogin? For(KubeconfigEntry entry)
    {
        var key = $"{entry.Context.Name} {entry.Cluster.ToJsonString()} {entry.User.ToJsonString()}";
        return entry.User.Map("exec") is { } exec
            ? s_known.GetOrAdd(key, _ => new LoginPlugin(entry.Context.Name, exec, entry.Cluster))
            : entry.User.Map("auth-provider")?.Map("config") is { } config
                ? s_known.GetOrAdd(key, _ => new OidcLogin(entry.Context.Name, config))
                : null;
    }

    public async Task<AuthenticationHeaderValue?> GetAuthenticationHeaderAsync(CancellationToken cancellationToken)
    {
        await _renewing.WaitAsync(cancellationToken);
        try
        {
            if (_given is null || IsOver(_given))
            {
                _given = await RenewAsync(cancellationToken);
                Certificate = _given.Text("clientCertificateData") is { } certificate
                    ? X509Certificate2.CreateFromPem(certificate, _given.Text("clientKeyData")) : null;
            }

            return _given.Text("token") is { } token ? new AuthenticationHeaderValue("Bearer", token) : null;
        }
        finally
        {
            _renewing.Release();
        }
    }

    /// <summary>Has the login renewed, unless that has happened since the refused request was sent.</summary>
    public void Forget(AuthenticationHeaderValue? refused)
    {
        if (_given?.Text("token") == refused?.Parameter)
            _given = null;
    }

    protected abstract Task<JsonObject> RenewAsync(CancellationToken cancellationToken);

    private static bool IsOver(JsonObject given) => given.Text("expirationTimestamp") is { } end
        && DateTimeOffset.Parse(end, CultureInfo.InvariantCulture) - s_margin < TimeProvider.System.GetUtcNow();
}
