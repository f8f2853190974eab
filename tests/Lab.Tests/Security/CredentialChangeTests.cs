using System.Text.Json;
using RedisInfra.Redis.Resp;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Security;

/// <summary>
/// Each Redis topology starts without a password, gets one together with TLS, replaces all its secrets, and ends with a
/// short password and no TLS. Applications write all the time, and get the new connection string after each change.
/// </summary>
public sealed class CredentialChangeTests : ProjectFixture
{
    private const string ToSentinel = "-h set-sentinel -p 26379";
    private static readonly string[] s_deployments = ["orders", "alone", "pool", "set"];
    private static readonly string[] s_directConnections = ["orders", "alone", "pool/a"];
    private static readonly string[] s_connections = [.. s_directConnections, "set/sentinel"];
    private Applications _applications = null!;
    private LeakSearch _leaks = null!;

    [LabFact]
    public Task Up_PasswordsAndTlsChange_LosesNoWriteAndRestartsNothing() => ChangeAsync(rotations: 1);

    [LabFact]
    [Trait("Category", "Soak")]
    public Task Up_TenRotationsInARow_LosesNoWrite() => ChangeAsync(rotations: 10);

    private async Task ChangeAsync(int rotations)
    {
        await DeployWithoutAPasswordAsync();
        var starts = await Project.PodStartsAsync();
        var withoutPassword = await Project.ConnectionStringsAsync(s_directConnections);
        Assert.All(withoutPassword.Values, connectionString => Assert.DoesNotContain("password", connectionString));
        _applications = Project.Own(await Applications.InsideAsync(Project, s_connections));
        _leaks = new LeakSearch(Project);

        SetEverywhere("password", JsonSerializer.Serialize(_leaks.NewPassword("the first password")));
        SetEverywhere("tls", "{ plainText: true }");
        await UpAndReconnectAsync();
        for (var revision = 1; revision <= rotations; revision++)
            await RotateAsync(revision);
        await WeakenAsync();

        await _applications.HaveLostNothingAsync();
        Assert.Equal(starts, await Project.PodStartsAsync());
        await Task.WhenAll(withoutPassword.Select(old => _applications[old.Key].IsRefusedAsync(old.Value)));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private async Task DeployWithoutAPasswordAsync()
    {
        Project.WriteDeployments(
            ("orders", LinesOf("cluster")),
            ("alone", LinesOf("standalone")),
            ("pool", $"topology: twemproxy\npools: {{ a: {{ shards: 1, {Small}, {Claims} }} }}"),
            ("set", $"{LinesOf("sentinel")}\nreplicas: 1\nproxy: none\nmasterName: mymaster"));
        Project.Set("pool.proxy", $"{{ replicas: 1, {Small} }}");
        Project.Set("set.users", "[ { name: reader, rules: '~* +@read' } ]");
        SetEverywhere("allowWeakPasswords", "true");
        SetEverywhere("password", "\"\"");

        (await Project.UpAsync()).Succeeded().Says("RI2395", "The password is empty");

        var throughSentinel = await Project.OutputAsync("connectionStrings", "set/sentinel");
        Assert.EndsWith(",serviceName=mymaster,keepAlive=10", throughSentinel);
        Assert.Contains("NOPERM", await AskWithoutLoginAsync("CONFIG GET masterauth"));
        Assert.Contains("NOPERM", await AskWithoutLoginAsync($"{ToSentinel} SENTINEL CONFIG GET sentinel-pass"));
        Assert.Contains("WRONGPASS", await AskWithoutLoginAsync("AUTH redisinfra-admin guess"));
    }

    /// <summary>Replaces all passwords, the CA and a user's rules. Only the TLS port stays open.</summary>
    private async Task RotateAsync(int revision)
    {
        await _leaks.RememberAsync();
        var oldCa = await Project.SecretAsync("orders-access", "ca.crt");
        var oldPassword = await Project.SecretAsync("orders-auth", "password");
        var failedCommands = await CountFailedCommandsAsync();
        var password = _leaks.NewPassword($"password {revision}");
        SetEverywhere("password", JsonSerializer.Serialize(password));
        SetEverywhere("previousPassword", JsonSerializer.Serialize(oldPassword));
        SetEverywhere("systemUsersRevision", $"r{revision}");
        SetEverywhere("tls", $"{{ revision: r{revision} }}");
        Project.Set("set.users", $"[ {{ name: reader, rules: '~r{revision}:* +@read' }} ]");

        var up = await UpAndReconnectAsync();

        Assert.Equal(failedCommands, await CountFailedCommandsAsync());
        // The withdrawal makes all clients reconnect once, which can fail the commands that are under way.
        SetEverywhere("previousPassword", null);
        (await Project.UpAsync()).Succeeded();
        await _applications.GoOnAsync();
        var ca = await Project.SecretAsync("orders-access", "ca.crt");
        Assert.NotEqual(oldCa, ca);
        Assert.Equal("PONG", await PingMemberAsync(password, ca));
        Assert.Null(await PingMemberAsync(oldPassword, ca));
        Assert.Contains($"~r{revision}:*", await Project.RedisAsync("set-0", "ACL GETUSER reader"));
        Assert.Contains("Connection refused", await Project.ShellAsync("alone-0", "redis-cli PING || true"));
        await _leaks.FindsNothingAsync(up, (await Project.RunAsync("stack", "output", "--json")).Succeeded());
    }

    private async Task WeakenAsync()
    {
        // An edit of the Secret must not stop the change.
        await Project.KubectlAsync("patch", "secret/orders-access", "-p", """{"stringData":{"revision":"edited"}}""");
        SetEverywhere("tls", null);
        SetEverywhere("password", "short");
        Project.Set("set.sentinelPassword", "\"\"");

        (await UpAndReconnectAsync()).Says("RI2395", "The password has only", "The password is empty");

        Assert.Contains("NOAUTH", await AskWithoutLoginAsync("GET key"));
        Assert.Contains("6379", await AskWithoutLoginAsync($"{ToSentinel} SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"));
    }

    private void SetEverywhere(string setting, string? yaml)
    {
        foreach (var deployment in s_deployments)
            Project.Set($"{deployment}.{setting}", yaml);
    }

    private async Task<CliResult> UpAndReconnectAsync()
    {
        var up = (await Project.RunAsync("up", "--yes", "--skip-preview", "--diff")).Succeeded();
        Assert.DoesNotContain("RI4641", up.Output);
        (await Project.RunAsync("status")).Succeeded();
        await _applications.ReconnectAsync();
        await _applications.GoOnAsync();
        return up;
    }

    private Task<long[]> CountFailedCommandsAsync() =>
        Task.WhenAll(s_connections.Select(async connection => (await _applications[connection].ReportAsync()).Failed));

    private Task<string> AskWithoutLoginAsync(string command) => Project.ShellAsync("set-1", $"redis-cli {command}");

    /// <summary>This also checks that the certificate has the pod's DNS name.</summary>
    private async Task<string?> PingMemberAsync(string password, string ca)
    {
        var pod = (await Project.PodsAsync(CliProject.MemberLabels("orders")))[0];
        var host = $"{pod.Name}.orders-nodes.{Project.Namespace}.svc.cluster.local";
        await using var client = new ProxyClient(pod.Address, LiveCluster.RedisPort + 1, password)
        {
            Tls = (new TlsSettings { CaCertificate = ca }, host),
        };
        return await client.AskAsync("PING");
    }
}
