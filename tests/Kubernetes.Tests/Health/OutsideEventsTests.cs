using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Security;

namespace Kubernetes.Tests.Health;

/// <summary>What a restore of objects, Helm, time and an interrupted run do to a deployment.</summary>
public sealed class OutsideEventsTests : ProjectFixture
{
    private const string Alias = "former";
    private static readonly TimeSpan s_validity = TimeSpan.FromDays(90);

    /// <summary>Each of these keys is in another shard.</summary>
    private static readonly string[] s_keys = ["a", "b", "c"];
    private static readonly string[] s_members = ["shards-0-0", "shards-1-0", "shards-2-0"];

    private readonly KeyPair _ca =
        CertificateMaker.CreateCa("Company", TimeProvider.System.GetUtcNow().AddDays(-2), s_validity);

    [LabFact]
    public async Task Status_NewIpsADivertedAliasAndAnExpiredCertificate_EachHealsOrIsNamed()
    {
        await IssueCertificateAsync(s_validity);
        Declare();
        (await Project.UpAsync()).Succeeded();
        foreach (var key in s_keys)
            Assert.Contains("OK", await Project.RedisAsync(s_members[0], $"-c SET {key} kept"));

        await MembersFindTheirNewIpsAsync();
        await DivertedAliasNeedsConsentAsync();
        await ExpiredCertificateIsNamedAsync();

        await AssertKeysAsync();
    }

    [LabFact]
    public async Task Preview_ScaleOutOfAPoolWasInterrupted_ShowsTheMove()
    {
        const int Keys = 100, Port = 22121;
        const string NewShard = "pool-a-1";
        DeclarePool(shards: 1);
        (await Project.UpAsync()).Succeeded();
        await using var client = await Project.ConnectAsync("pool", Port);
        await client.WriteAsync("key", Keys, Poll.Healing);

        DeclarePool(shards: 2);
        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(
                async () => run.HasExited || await Project.UidAsync(NewShard) != "", Poll.Healing, () => run.Text);
            await run.InterruptAsync();
            Assert.DoesNotContain("moved in", (await run.EndAsync(Poll.Healing)).Failed().Output);
        }

        await Project.WaitUntilReadyAsync(NewShard);
        (await Project.RunAsync("status")).Failed("RI4909 pool");
        (await Project.RunAsync("preview")).Succeeded().Says("would move", $"{NewShard} joins the ring");

        (await Project.UpAsync()).Succeeded().Says("moved in");
        await client.HasAllAsync("key", Keys);
    }

    /// <summary>After a restore, the Services have new IPs, and new pods mount the Secret with the old ones.</summary>
    private async Task MembersFindTheirNewIpsAsync()
    {
        List<string> ips = [];
        foreach (var service in s_members.Select(member => $"{member}-ip"))
        {
            var manifest = await ObjectBackup.ExportAsync(Project, Kinds.Service, service);
            await Project.KubectlAsync("delete", "service", service);
            await ObjectBackup.RestoreAsync(Project, manifest);
            ips.Add(await Project.AddressAsync(service));
        }

        await Project.ReplacePodsAsync(s_members);

        var view = "";
        foreach (var member in s_members)
            await Poll.UntilAsync(() => KnowsAllIpsAsync(member), Poll.Healing, () => $"{member} knows {view}");
        await Project.WaitUntilHealthyAsync();
        await AssertKeysAsync();

        async Task<bool> KnowsAllIpsAsync(string member)
        {
            view = await Project.RedisAsync(member, "CLUSTER NODES");
            return ips.All(ip => view.Contains($" {ip}:"));
        }
    }

    /// <summary>Helm points the Service at other servers, and keeps its labels.</summary>
    private async Task DivertedAliasNeedsConsentAsync()
    {
        const string Patch =
            """[{"op":"replace","path":"/spec/selector","value":{"app.kubernetes.io/instance":"shards"}}]""";
        await Project.KubectlAsync("patch", "service", Alias, "--type=json", "-p", Patch);

        await AssertFailingAsync($"Service {Alias}", "RI4923");
        var refused = (await Project.UpAsync()).Failed("RI8016", s_members[0]);
        Assert.Equal("shards", await TargetOfAliasAsync());

        Declare($"allowDataLoss: {refused.Consent}");
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("alone", await TargetOfAliasAsync());

        // The other servers keep running, so the user has to confirm that no client is still connected to them.
        await AssertFailingAsync($"Service {Alias}", "RI8041");
        await Project.KubectlAsync("annotate", "service", Alias, $"{DeclaredObject.FormerPodsAnnotation}-");
    }

    private async Task ExpiredCertificateIsNamedAsync()
    {
        await IssueCertificateAsync(TimeSpan.FromHours(1));
        await AssertFailingAsync("tls.crt expired on", "RI4940");

        await IssueCertificateAsync(s_validity);
        await Project.WaitUntilHealthyAsync();
    }

    private void Declare(string consent = "") => Project.WriteDeployments(
        ("shards", $"{SmallDeployment.LinesOf("cluster")}\nreplicasPerShard: 0"),
        ("alone", $$"""
            {{SmallDeployment.LinesOf("standalone")}}
            tls: { secret: company, plainText: true }
            aliases: [ {{Alias}} ]
            {{consent}}
            """));

    private void DeclarePool(int shards) => Project.WriteDeployment("pool", $$"""
        topology: twemproxy
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        pools: { a: { shards: {{shards}}, {{SmallDeployment.Small}}, {{SmallDeployment.Claims}} } }
        """);

    /// <summary>Writes a certificate that was issued yesterday into the user's Secret.</summary>
    private Task IssueCertificateAsync(TimeSpan validity)
    {
        var domain = $"{Project.Namespace}.svc.cluster.local";
        string[] names = ["alone", $"*.{Project.Namespace}.svc", $"*.{domain}", $"*.alone-nodes.{domain}"];
        var server = CertificateMaker.CreateServer(_ca, names, TimeProvider.System.GetUtcNow().AddDays(-1), validity);
        var secret = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = Kinds.Secret,
            ["metadata"] = new JsonObject { ["name"] = "company" },
            ["stringData"] = new JsonObject
            {
                ["tls.crt"] = server.Certificate,
                ["tls.key"] = server.PrivateKey,
                ["ca.crt"] = _ca.Certificate,
            },
        };
        return ObjectBackup.RestoreAsync(Project, secret);
    }

    private async Task<string?> TargetOfAliasAsync() =>
        (string?)(await Project.GetAsync(Kinds.Service, Alias))!["spec"]!["selector"]!["app.kubernetes.io/instance"];

    private async Task AssertFailingAsync(string subject, string code)
    {
        var status = await StatusAnswer.ReadAsync(Project);
        status.Command.ExitedWith(1);
        Assert.True(status.Names(subject, code), status.Command.Output);
    }

    private async Task AssertKeysAsync()
    {
        foreach (var key in s_keys)
            Assert.Contains("kept", await Project.RedisAsync(s_members[0], $"-c GET {key}"));
    }
}
