using System.Text.Json.Nodes;
using RedisInfra.Provider.Security;

namespace Lab.Tests.Security;

/// <summary>Certificates from cert-manager. The test issues them, because the lab has no cert-manager.</summary>
public sealed class IssuerTests : ProjectFixture
{
    private const string Name = CliProject.Deployment;
    private static readonly TimeSpan s_validity = TimeSpan.FromDays(90);
    private readonly LabKinds _kinds = new("cert-manager.io", "Certificate");
    private readonly KeyPair _ca = CertificateMaker.CreateCa("Company", TimeProvider.System.GetUtcNow(), s_validity);

    [LabFact]
    public Task Up_Issuer_ServerUsesItsCertificate_AndDestroyDeletesIt() => UsesTheIssuerAsync("standalone");

    [LabFact]
    [Trait("Category", "Soak")]
    public Task Up_IssuerOfASentinelSet_AllPodsUseItsCertificate() => UsesTheIssuerAsync("sentinel");

    protected override Task SetUpAsync() => _kinds.MakeAsync();

    protected override Task CleanUpAsync() => _kinds.ForgetAsync();

    private async Task UsesTheIssuerAsync(string topology)
    {
        Project.WriteDeployment(Name, SmallDeployment.LinesOf(topology));
        Project.Set($"{Name}.tls.issuer", "{ name: company, kind: ClusterIssuer }");
        var updating = Project.UpAsync();
        await IssueAsync($"{Name}-certificate");
        (await updating).Succeeded();
        var starts = await Project.PodStartsAsync();

        // The Service is the last object of the update, and kube-proxy needs up to a second to route it.
        await Poll.UntilAsync(IsServiceRoutedAsync, Poll.Healing, () => $"a route to the Service {Name}");
        await RequireClientCertificatesAsync();

        Assert.Equal(starts, await Project.PodStartsAsync());
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Equal("", await Project.KubectlAsync("get", "certificates,secrets", "-o", "name"));
    }

    private async Task<bool> IsServiceRoutedAsync()
    {
        const int TlsPort = 6380;
        var address = await Project.AddressAsync(Name);
        using var deadline = new CancellationTokenSource(NodeNetwork.ConnectTimeout);
        try
        {
            await using var stream = await NodeNetwork.ConnectAsync(node: null, address, TlsPort, deadline.Token);
            return true;
        }
        catch (Exception exception) when (NodeNetwork.IsOutage(exception))
        {
            return false;
        }
    }

    private async Task RequireClientCertificatesAsync()
    {
        await using var application = await ClientApp.InsideAsync(Project, Name, TimeSpan.FromMilliseconds(50));
        Project.Set($"{Name}.tls.clientCertificates", "true");
        Project.Set($"{Name}.systemUsersRevision", "second");
        (await Project.UpAsync()).Succeeded();
        (await Project.RunAsync("status")).Succeeded();

        var own = CertificateMaker.CreateServer(_ca, ["application"], TimeProvider.System.GetUtcNow(), s_validity);
        await application.IsRefusedAsync((await Project.OutputAsync("connectionStrings", Name))!);
        await application.ConnectAsync(Name, $"{own.Certificate}\n{own.PrivateKey}");
        Assert.Equal(0, (await application.StopAsync()).Failed);
    }

    /// <summary>Waits for a Certificate, and does what cert-manager would do.</summary>
    private async Task IssueAsync(string name)
    {
        JsonObject? certificate = null;
        await Poll.UntilAsync(
            async () => (certificate = await Project.GetAsync("Certificate", name, "cert-manager.io/v1")) is not null,
            Poll.Healing, () => $"the Certificate {name}");
        var spec = certificate!["spec"]!;
        Assert.Equal("ClusterIssuer company", $"{spec["issuerRef"]!["kind"]} {spec["issuerRef"]!["name"]}");
        var hosts = spec["dnsNames"]!.AsArray().Concat(spec["ipAddresses"]!.AsArray()).Select(host => $"{host}");
        var server = CertificateMaker.CreateServer(_ca, [.. hosts], TimeProvider.System.GetUtcNow(), s_validity);
        await Project.KubectlAsync(
            "create", "secret", "generic", (string)spec["secretName"]!, $"--from-literal=tls.crt={server.Certificate}",
            $"--from-literal=tls.key={server.PrivateKey}", $"--from-literal=ca.crt={_ca.Certificate}");
    }
}
