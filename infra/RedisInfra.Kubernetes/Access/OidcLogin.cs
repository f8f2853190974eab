using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>
/// An identity provider that the kubeconfig logs in with (users: auth-provider: oidc). The library's support for it
/// isn't used: it requests tokens at the issuer's own address, and drops the new refresh token.
/// </summary>
internal sealed class OidcLogin(string context, JsonObject config)
    : RenewedLogin(config.Text("id-token") is { } token ? new JsonObject { ["token"] = token } : null)
{
    private readonly string _issuer = config.Text("idp-issuer-url") ?? "";

    protected override async Task<JsonObject> RenewAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var sockets = new SocketsHttpHandler();
            sockets.SslOptions.CertificateChainPolicy = CaCertificates.ReadPolicy(config, "idp-");
            using var http = new HttpClient(sockets);
            var discovery = await http.GetFromJsonAsync<JsonObject>(
                $"{_issuer.TrimEnd('/')}/.well-known/openid-configuration", cancellationToken);
            using var form = new FormUrlEncodedContent(new Dictionary<string, string?>
            {
                ["grant_type"] = "refresh_token",
                ["refresh_token"] = config.Text("refresh-token"),
                ["client_id"] = config.Text("client-id"),
                ["client_secret"] = config.Text("client-secret"),
            });
            using var response = await http.PostAsync(discovery?.Text("token_endpoint"), form, cancellationToken);
            var answer = await response.Content.ReadFromJsonAsync<JsonObject>(cancellationToken);
            var token = answer?.Text("id_token") ?? throw KubeErrors.LoginFailed(
                context, _issuer, answer?.Text("error_description") ?? answer?.Text("error") ?? "it gave no id_token");
            await SaveAsync(("id-token", token), ("refresh-token", answer.Text("refresh_token")));
            return new JsonObject { ["token"] = token };
        }
        catch (Exception exception)
            when (exception is HttpRequestException or JsonException or InvalidOperationException)
        {
            throw KubeErrors.LoginFailed(context, _issuer, exception.Message);
        }
    }

    /// <summary>
    /// Saves new tokens, as kubectl does: many providers accept a refresh token only once, so the next login needs the
    /// new one.
    /// </summary>
    private async Task SaveAsync(params (string Key, string? Value)[] renewed)
    {
        var file = config.Text(KubeconfigFiles.FileKey);
        var text = file is null ? "" : await File.ReadAllTextAsync(file);
        foreach (var (key, value) in renewed)
        {
            if (value is not null)
            {
                text = config.Text(key) is { } old ? text.Replace(old, value) : text;
                config[key] = value;
            }
        }

        try
        {
            if (file is not null)
                await File.WriteAllTextAsync(file, text);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The file may be read-only. This process continues with the tokens that it has.
        }
    }
}
