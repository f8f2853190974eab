using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace RedisInfra.Kubernetes.Tests.Access;

public sealed class LoginPluginTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task ConnectAsync_Plugin_RunsOnceUntilItsTokenIsRefused()
    {
        var accepted = "Bearer 1 a a b";
        await using var server = await TlsServer.StartAsync(request =>
        {
            request.Response.StatusCode = request.Request.Headers.Authorization == accepted ? 200 : 401;
            return request.Response.WriteAsync("{}");
        });
        // Its tokens are its count of runs, its argument and its variable.
        var target = new KubeTarget(server.Kubeconfig(Plugin(
            $$$"""
            echo >> {{{_folder}}}/runs; n=$(wc -l < {{{_folder}}}/runs)
            printf '{"status": {"token": "%s %s %s"}}' $n "$1" "$V"
            """, "env: [{name: V, value: b}]", argument: "a a")));
        await using var one = await KubeClient.ConnectAsync(target);
        await using var two = await KubeClient.ConnectAsync(target);
        Assert.Single(await File.ReadAllLinesAsync(Path.Combine(_folder, "runs")));
        accepted = "Bearer 2 a a b";
        await two.GetVersionAsync(default);
        await one.GetVersionAsync(default);
        Assert.Equal(2, (await File.ReadAllLinesAsync(Path.Combine(_folder, "runs"))).Length);
    }

    [Fact]
    public async Task ConnectAsync_PluginGivesACertificate_ItIsUsed()
    {
        var seen = "";
        await using var server = await TlsServer.StartAsync(request =>
        {
            seen = request.Connection.ClientCertificate?.Subject;
            return request.Response.WriteAsync("{}");
        });
        var (certificate, key) = server.Issue("jane");
        var answer = new JsonObject
        {
            ["status"] = new JsonObject { ["clientCertificateData"] = Pem(certificate), ["clientKeyData"] = Pem(key) },
        };
        await File.WriteAllTextAsync(Path.Combine(_folder, "answer"), answer.ToJsonString());
        await using var client = await KubeClient.ConnectAsync(
            new KubeTarget(server.Kubeconfig(Plugin($"cat {_folder}/answer"))));
        Assert.Equal("CN=jane", seen);
    }

    [Fact]
    public async Task ConnectAsync_PluginTellsOfTheCluster_WhenItIsToKnow()
    {
        await using var server = await TlsServer.StartAsync(request => request.Response.WriteAsync("{}"));
        var told = Path.Combine(_folder, "told");
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(server.Kubeconfig(Plugin(
            $"echo \"$KUBERNETES_EXEC_INFO\" > {told}; echo '{{\"status\": {{\"token\": \"t\"}}}}'",
            "provideClusterInfo: true"))));
        var info = await File.ReadAllTextAsync(told);
        Assert.StartsWith(
            """{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1","spec":{"interactive":false,"""
            + $$"""
            "cluster":{"insecure-skip-tls-verify":false,"server":"{{server.Url}}"
            """, info);
    }

    [Fact]
    public async Task ConnectAsync_NoSuchPlugin_SaysHowToGetIt()
    {
        await using var server = await TlsServer.StartAsync(request => request.Response.WriteAsync("{}"));
        Assert.Matches(
            "^RI4006 context \"c\": .* no-such-login .* Run get-login.* PATH",
            await KubeLoginTests.RefusedAsync(server.Kubeconfig(
                "exec: {command: no-such-login, apiVersion: v1, installHint: Run get-login.}")));
    }

    [Theory]
    [InlineData("echo 'the session is over' >&2; exit 1", "the session is over")]
    [InlineData("exit 3", "exit code 3")]
    [InlineData("echo secret", "it printed no ExecCredential")]
    public async Task ConnectAsync_PluginFails_SaysWhatItSaid(string script, string reason)
    {
        await using var server = await TlsServer.StartAsync(request => request.Response.WriteAsync("{}"));
        Assert.StartsWith(
            $"RI4006 context \"c\": The login with sh has failed: {reason}. ",
            await KubeLoginTests.RefusedAsync(server.Kubeconfig(Plugin(script))));
    }

    private static string Pem(string data) => Encoding.ASCII.GetString(Convert.FromBase64String(data));

    private string Plugin(string script, string more = "", string argument = "")
    {
        var path = Path.Combine(_folder, "login.sh");
        File.WriteAllText(path, script);
        return $"exec: {{command: sh, args: [{path}, \"{argument}\"], "
            + $"apiVersion: client.authentication.k8s.io/v1, {more}}}";
    }
}
