using System.Text.Json.Nodes;
using RedisInfra.Provider.Tls;

namespace Kubernetes.Tests.Security;

/// <summary>Certificates from cert-manager. The test issues them, because the lab has no cert-manager.</summary>
public sealed class IssuerTests : IAsyncLifetime
{
    private const string Name = CliProject.Deployment;
    private const string Certificate = $"{Name}-certificate";
    private static readonly TimeSpan s_validity = TimeSpan.FromDays(90);
    private readonly LabKinds _kinds = new("cert-manager.io", "Certificate");

    public Task InitializeAsync() => LabObstacle.Reason is null ? _kinds.ForgetAsync() : Task.CompletedTask;

    public Task DisposeAsync() => InitializeAsync();

    [LabTheory]
    [InlineData("standalone")]
    [InlineData("sentinel")]
    public async Task Up_Issuer_ServersUseItsCertificate_AndDestroyDeletesIt(string topology)
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, topology, "");
        (await project.RunAsync("preview")).Refused($"RI4660 Certificate \"{project.Namespace}/{Certificate}\"");

        await _kinds.MakeAsync();
        var updating = project.UpAsync();
        var authority = await IssueAsync(project);
        (await updating).Succeeded();
        var pods = await project.PodStartsAsync();

        await using (var application = await ClientApp.InsideAsync(project, Name))
        {
            Write(project, topology, ", clientCertificates: true");
            (await project.UpAsync()).Succeeded();
            await application.IsRefusedAsync((await project.OutputAsync("connectionStrings", Name))!);
            var now = TimeProvider.System.GetUtcNow();
            var own = CertificateMaker.Server(authority, ["application"], now, s_validity);
            await application.ConnectAsync(Name, $"{own.Certificate}\n{own.PrivateKey}");
            Assert.Equal(0, (await application.StopAsync()).Failed);
        }

        Assert.Equal(pods, await project.PodStartsAsync());
        (await project.RunAsync("status")).Succeeded();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        (await project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Equal("", await project.KubectlAsync("get", "certificates", "-o", "name"));
        Assert.DoesNotContain(Certificate, await project.KubectlAsync("get", "secrets", "-o", "name"));
    }

    private static void Write(CliProject project, string topology, string more) => project.WriteDeployment(Name, $$"""
        topology: {{topology}}
        storage: { ephemeral: {} }
        resources: { cpu: 20m, memory: 128Mi }
        systemUsersRevision: "{{more.Length}}"
        tls: { issuer: { name: company, kind: ClusterIssuer }{{more}} }
        """);

    private static async Task<KeyPair> IssueAsync(CliProject project)
    {
        var asked = "";
        await Poll.UntilAsync(
            async () => (asked = await project.KubectlAsync(
                "get", "certificates", "--ignore-not-found", "-o", "jsonpath={.items[*].spec}")) != "",
            Poll.Healing, () => "no Certificate was created");
        var spec = JsonNode.Parse(asked)!;
        Assert.Equal("ClusterIssuer company", $"{spec["issuerRef"]!["kind"]} {spec["issuerRef"]!["name"]}");
        string[] names =
        [
            .. new[] { "dnsNames", "ipAddresses" }.SelectMany(key => spec[key]!.AsArray()).Select(name => $"{name}"),
        ];
        var now = TimeProvider.System.GetUtcNow();
        var authority = CertificateMaker.Authority("Company", now, s_validity);
        var server = CertificateMaker.Server(authority, names, now, s_validity);
        await project.KubectlAsync(
            "create", "secret", "generic", (string)spec["secretName"]!, $"--from-literal=tls.crt={server.Certificate}",
            $"--from-literal=tls.key={server.PrivateKey}", $"--from-literal=ca.crt={authority.Certificate}");
        return authority;
    }
}
