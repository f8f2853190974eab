using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>A master with a replica that only speak TLS, and whose application logs in as an ACL user.</summary>
public sealed class TlsChartTests(ITestOutputHelper output) : ChartLab(output, Chart.Replication)
{
    private const string Certificate = "shop-redis-crt";
    private const string UserPassword = "the-password-of-the-application";
    private const string Rules = "~* &* +@all -@admin";

    [LabFact]
    public async Task Release_UnderLoadOfAnAclUser_IsLeft()
    {
        await Helm.InstallAsync("tls=true", $"users[0]=app on >{UserPassword} {Rules}");
        var ca = await Project.SecretAsync(Certificate, "ca.crt");
        var caFile = Path.Combine(Project.Folder, "ca.crt");
        await File.WriteAllTextAsync(caFile, ca);
        Access = Access with { Tls = new() { CaCertificate = ca, SkipNameCheck = true } };
        await FillAsync();
        Clients.Add(await ClientApp.InsideAsync(
            Project, $"shop-redis-master:6379,ssl=true,user=app,password={UserPassword} {caFile}",
            TimeSpan.FromMilliseconds(15)));

        var users = $"users: [ {{ name: app, rules: '{Rules}', password: {UserPassword} }} ]";
        Write($"standalone; tls: {{ secret: {Certificate} }}; {users}", $"tlsSecret: {Certificate}");
        await SwitchAsync();

        // The certificate belongs to the release, but the new server uses it, too.
        await FinishAsync($"Secret/{Certificate}");
    }
}
