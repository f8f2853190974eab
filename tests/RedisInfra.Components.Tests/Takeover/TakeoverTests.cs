using System.Text.Json;
using Pulumi;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components.Tests.Takeover;

public sealed class TakeoverTests
{
    internal static Dictionary<string, Action<RedisTakeoverArgs>> Changes { get; } = new()
    {
        ["Service"] = args => args.Service = "other",
        ["Nodes"] = args => (args.Service, args.Nodes) = (null, "other:6379"),
        ["NutcrackerFile"] = args => (args.Service, args.NutcrackerFile) = (null, "other.yml"),
        ["Deployment"] = args => (args.Service, args.Deployment) = (null, "other"),
        ["Namespace"] = args => args.Namespace = "other",
        ["Pool"] = args => args.Pool = "other",
        ["MasterName"] = args => args.MasterName = "other",
        ["User"] = args => args.User = "other",
        ["Password"] = args => args.Password = "other",
        ["SentinelPassword"] = args => args.SentinelPassword = "other",
        ["Tls"] = args => args.Tls = true,
        ["TlsSecretName"] = args => args.TlsSecretName = "other",
        ["Rehearse"] = args => args.Rehearse = true,
        ["WritersStopped"] = args => args.WritersStopped = true,
        ["AllowClientChanges"] = args => args.AllowClientChanges = true,
        ["MaxPause"] = args => args.MaxPause = TimeSpan.FromSeconds(9),
    };

    [Fact]
    public async Task Args_EachChanged_ChangesWhatIsDeclared()
    {
        Assert.Equal(ArgsChanges.Paths(typeof(RedisTakeoverArgs)).Order(), Changes.Keys.Order());
        HashSet<string> declared = [];

        foreach (var (name, change) in Changes.Append(new("none", _ => { })))
        {
            var args = new RedisTakeoverArgs { Service = "old" };
            change(args);
            Assert.True(declared.Add(ArgsChanges.Declared(await ServerRun.OfAsync(new() { Takeover = args }))), name);
        }
    }

    [Theory]
    [InlineData("cache-takeover-check", true)]
    [InlineData("cache-takeover-check", false)]
    [InlineData("cache-takeover", false)]
    public async Task Update_RecordIsUnreadable_OnlyBlocksAChangeOfTheTakeover(string step, bool isPreview)
    {
        var cluster = new FakeKubernetes();
        cluster.Add("Secret", "cache-takeover");
        var engine = new FakeEngine();

        await UpdateFromAsync(new() { Service = "old" });

        Assert.Single(engine.Unchecked).Says("RI5010 ");
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateFromAsync(new() { Service = "other" }));
        await Assert.ThrowsAsync<DiagnosticException>(
            () => UpdateFromAsync(new() { Service = "old", Rehearse = true }));

        async Task UpdateFromAsync(RedisTakeoverArgs before)
        {
            var (urn, old, _) = await DeclareAsync(before, "1Gi");
            var (_, inputs, _) = await DeclareAsync(new() { Service = "old" }, "2Gi");
            await cluster.Provider(engine).Update(
                new(urn, "id", old, inputs, TimeSpan.Zero, [], isPreview, old), default);
        }

        async Task<ResourceState> DeclareAsync(RedisTakeoverArgs source, string memory)
        {
            var run = await ServerRun.OfAsync(
                new() { Namespace = "prod", Takeover = source, Server = { Resources = new() { Memory = memory } } });
            var request = run.Mocks.Requests.Single(found => found.Name == step);
            return new(ProviderMocks.UrnOf(request), ProviderMocks.ToBag(request.Inputs), []);
        }
    }

    [Fact]
    public async Task Declare_Takeover_BothStepsGetTheRecordWithoutThePassword()
    {
        var source = new RedisTakeoverArgs { Service = "old", Password = "sesame", MaxPause = TimeSpan.FromSeconds(3) };
        var run = await ServerRun.OfAsync(new() { Takeover = source, ServiceAliases = ["old"] });

        foreach (var step in (string[])["cache-takeover-check", "cache-takeover"])
        {
            var json = JsonSerializer.SerializeToNode(run.Mocks.InputsOf(step)["spec"])!;
            var spec = SpecJson.Read<TakeoverSpec>(json);
            Assert.Equal(("the Service default/old", source.MaxPause), (spec.Request.Source, spec.Request.MaxPause));
            Assert.Equal([("default", "old")], spec.Routes.ServiceNames);
            Assert.Equal(6379, Assert.Single(spec.Routes.Data!.Ports).Number);
            Assert.DoesNotContain("sesame", json.ToJsonString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Declare_Takeover_SaysWhoIsAdmitted()
    {
        var byDefault = await TargetAsync(new());
        var declared = await TargetAsync(
            new() { Clients = [new() { Namespace = "*" }, new() { Cidr = "10.0.0.0/8" }] });
        var exposed = await TargetAsync(new() { Service = new() { Type = RedisServiceType.NodePort } });

        Assert.Equal(["default"], Assert.Single(byDefault.Admission!.Pods).NamespaceLabels.Values);
        Assert.False(byDefault.Admission.IsServiceOpen);
        Assert.Empty(Assert.Single(declared.Admission!.Pods).NamespaceLabels);
        Assert.Equal(["10.0.0.0/8"], declared.Admission.Cidrs);
        Assert.True(exposed.Admission!.IsServiceOpen);
        Assert.Null((await TargetAsync(new() { NetworkPolicy = false })).Admission);
    }

    [Fact]
    public async Task Declare_Takeover_HasOnlyTheCommandsOfEachUser()
    {
        var open = await TargetAsync(new() { Password = Output.CreateSecret(""), AllowWeakPasswords = true });
        var withUser = await TargetAsync(new() { Users = [new() { Name = "App", Rules = "~app:* +@read" }] });

        string[] ofDefault = [AclUser.ApplicationRules["~* &* ".Length..]];
        Assert.Equal(ofDefault, open.Permissions["default"].Selectors);
        Assert.Equal(ofDefault, withUser.Permissions["default"].Selectors);
        Assert.Equal(["+@read"], withUser.Permissions["App"].Selectors);
    }

    [Fact]
    public async Task Check_EverythingWrong_FindsAllAtOnce_AndShowsNoPassword()
    {
        var found = await RedisStandaloneRules.Check("cache", new()
        {
            ServiceAliases = ["cache", "a/b/c"],
            Server = { Restore = Backups.RestoreTests.Usual() },
            Takeover = new() { Service = "old", Nodes = { "redis://:hidden@old:6379" }, MaxPause = TimeSpan.Zero },
        }).AllAsync();

        Assert.Equal(
            [
                "RI2003 ServiceAliases", "RI2003 ServiceAliases", "RI2003 Takeover.MaxPause", "RI2020 Takeover",
                "RI2020 Takeover", "RI2003 Takeover.Nodes",
            ],
            found.Places());
        Assert.DoesNotContain("hidden", string.Concat(found));
    }

    [Fact]
    public async Task KeepServices_OnlyKeepsThoseForClients()
    {
        List<string> kept = [];
        var options = new ComponentResourceOptions();
        options.ResourceTransformations.Add(seen =>
        {
            if (seen.Options.RetainOnDelete is true && seen.Options.IgnoreChanges.Contains("spec"))
                kept.Add(seen.Resource.GetResourceName());
            return null;
        });

        await ClusterRun.OfAsync(() => _ = new RedisSentinel("cache", new() { KeepServices = true }, options));

        Assert.Equal(["cache-sentinel-service", "cache-service", "cache-read-service"], kept);
    }

    private static async Task<TakeoverTarget> TargetAsync(RedisStandaloneArgs args)
    {
        args.Takeover = new() { Service = "old" };
        var run = await ServerRun.OfAsync(args);
        var json = JsonSerializer.SerializeToNode(run.Mocks.InputsOf("cache-takeover")["spec"]);
        return SpecJson.Read<TakeoverSpec>(json).Request.Target;
    }
}
