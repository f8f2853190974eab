using Microsoft.AspNetCore.Http;

namespace RedisInfra.Kubernetes.Tests.Access;

public sealed class OidcLoginTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task ConnectAsync_TokenIsOver_IsRenewedAndKept()
    {
        await using var server = await TlsServer.StartAsync(AnswerAsync);
        var kubeconfig = Path.Combine(_folder, "config");
        await File.WriteAllTextAsync(kubeconfig, "# mine\n" + server.Kubeconfig(
            "auth-provider: {name: oidc, config: {client-id: me, id-token: id-1, refresh-token: again-1, "
            + $"idp-issuer-url: \"{server.Url}/idp\", idp-certificate-authority-data: {server.Authority}}}}}"));
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(kubeconfig));
        var kept = await File.ReadAllTextAsync(kubeconfig);
        Assert.StartsWith("# mine", kept);
        Assert.Contains("id-token: id-2, refresh-token: again-2", kept);
        await File.WriteAllTextAsync(kubeconfig, kept.Replace("id-2", "id-1"));
        Assert.Matches(
            $"^RI4006 context \"c\": .* {server.Url}/idp .*: used before",
            await KubeLoginTests.RefusedAsync(kubeconfig));
    }

    private static async Task AnswerAsync(HttpContext request)
    {
        switch (request.Request.Path)
        {
            case "/idp/.well-known/openid-configuration":
                await request.Response.WriteAsJsonAsync(
                    new { token_endpoint = $"https://{request.Request.Host}/idp/token" });
                break;
            case "/idp/token":
                var form = await request.Request.ReadFormAsync();
                Assert.Equal("refresh_token me", $"{form["grant_type"]} {form["client_id"]}");
                await request.Response.WriteAsync(form["refresh_token"] == "again-1"
                    ? """{"id_token": "id-2", "refresh_token": "again-2"}""" : """{"error": "used before"}""");
                break;
            default:
                request.Response.StatusCode = request.Request.Headers.Authorization == "Bearer id-2" ? 200 : 401;
                await request.Response.WriteAsync("{}");
                break;
        }
    }
}
