using System.Text.Json.Nodes;
using RedisInfra.Provider.Security;

namespace Kubernetes.Tests.Security;

/// <summary>Certificates from cert-manager. The test issues them, because the lab has no cert-manager.</summary>
public sealed class IssuerTests : ProjectFixture
{
    /// <summary>Each deployment has the name of its topology.</summary>
    private static readonly string[] s_deployments = ["standalone", "sentinel"];
    private static readonly TimeSpan s_validity = TimeSpan.FromDays(90);
    private readonly LabKinds _kinds = new("cert-manager.io", "Certificate");
    private readonly KeyPair _ca = CertificateMaker.CreateCa("Company", TimeProvider.System.GetUtcNow(), s_validity);

    [LabFact]
    public async Task Up_Issuer_ServersUseItsCertificate_AndDestroyDeletesIt()
    {
        Declare(clientCertificates: false);
        (await Project.RunAsync("preview")).Refused($"RI4008 Certificate \"{Project.Namespace}/");

        await _kinds.MakeAsync();
        var updating = Project.UpAsync();
        await Task.WhenAll(s_deployments.Select(name => IssueAsync($"{name}-certificate")));
        (await updating).Succeeded();
        var pods = await Project.PodStartsAsync();

        await RequireClientCertificatesAsync();

        Assert.Equal(pods, await Project.PodStartsAsync());
        (await Project.RunAsync("status")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Equal("", await Project.KubectlAsync("get", "certificates", "-o", "name"));
        Assert.DoesNotContain("-certificate", await Project.KubectlAsync("get", "secrets", "-o", "name"));
    }

    /// <summary>A run that was killed may have left the kind behind.</summary>
    protected override Task SetUpAsync() => _kinds.ForgetAsync();

    protected override Task CleanUpAsync() => _kinds.ForgetAsync();

    private async Task RequireClientCertificatesAsync()
    {
        await using var applications = await Applications.InsideAsync(Project, s_deployments);
        Declare(clientCertificates: true);
        (await Project.UpAsync()).Succeeded();

        var own = CertificateMaker.CreateServer(_ca, ["application"], TimeProvider.System.GetUtcNow(), s_validity);
        await Task.WhenAll(s_deployments.Select(async name =>
        {
            await applications[name].IsRefusedAsync((await Project.OutputAsync("connectionStrings", name))!);
            await applications[name].ConnectAsync(name, $"{own.Certificate}\n{own.PrivateKey}");
            Assert.Equal(0, (await applications[name].StopAsync()).Failed);
        }));
    }

    /// <summary>RedisInfra's own users get new passwords in the same change.</summary>
    private void Declare(bool clientCertificates) => Project.WriteDeployments(s_deployments.Select(name => (name, $$"""
        topology: {{name}}
        storage: { ephemeral: {} }
        resources: { cpu: 20m, memory: 128Mi }
        systemUsersRevision: {{(clientCertificates ? "second" : "first")}}
        tls:
          issuer: { name: company, kind: ClusterIssuer }
          clientCertificates: {{(clientCertificates ? "true" : "false")}}
        """)));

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
