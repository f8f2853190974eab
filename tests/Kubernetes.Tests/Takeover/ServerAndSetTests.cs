using Xunit.Abstractions;
using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Takeover;

/// <summary>
/// A single server with TLS becomes a Sentinel set, and a Sentinel set becomes a single server in another namespace.
/// Clients keep the Services that they know.
/// </summary>
public sealed class ServerAndSetTests(ITestOutputHelper output) : OwnDeploymentLab(output)
{
    private const string Tls = "tls: { plainText: true }";

    [LabFact]
    public async Task Up_EachBecomesTheOther_LosesNoWrite_AndTheServicesOutliveTheOldDeployments()
    {
        await using var other = await CliProject.CreateAsync();
        var server = $"{LinesOf("standalone")}\n{Tls}";
        var set = $"{LinesOf("sentinel")}\nreplicasPerShard: 1\nkeepServices: true";
        var newSet = $"{LinesOf("sentinel")}\n{Tls}\nreplicasPerShard: 1\naliases: [ server ]";
        var newServer = $"{LinesOf("standalone")}\nnamespace: {other.Namespace}\naliases: [ {Project.Namespace}/set ]";
        Write(("server", server), ("set", set));
        (await Project.UpAsync()).Succeeded();
        await Keys.FillAsync(CliProject.MemberLabels("server"), KeyCount);
        var before = await DigestAsync("server");
        await StartClientsAsync($"server:6379,password={Password}");
        await StartClientsAsync($"set:6379,password={Password}");

        server += "\nkeepServices: true";
        var withoutConsent = ("new-set", $"{newSet}\ntakeOver: {{ deployment: server, {LongPause} }}");
        Write(("server", server), ("set", set), withoutConsent);
        (await Project.RunAsync("preview")).Failed("RI8009", "a new CA");

        const string Consent = "allowClientChanges: true";
        var takesServer = ("new-set", $"{newSet}\ntakeOver: {{ deployment: server, {Consent}, {LongPause} }}");
        Write(("server", server), ("set", set), takesServer);
        await UpAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        // A fenced Sentinel set is a change in every preview, so this takeover comes second.
        var source = $"deployment: set, namespace: {Project.Namespace}";
        var takesSet = ("new-server", $"{newServer}\ntakeOver: {{ {source}, {Consent}, {LongPause} }}");
        Write(("server", server), ("set", set), takesServer, takesSet);
        (await UpAsync()).Says("the Service set-read isn't in aliases");
        (await UpAsync()).Says("RI8012");

        Write(("new-set", newSet), ("new-server", newServer));
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await DigestAsync("new-set"));
        Assert.Contains("haproxy", await Project.KubectlAsync("get", "service/server", "-o", "wide"));
    }
}
