using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Takeover.Planning;

public class TakeoverPlannerTests
{
    private static readonly TakeoverRequest s_request = new("shop")
    {
        Service = "old",
        Target = new() { Name = "new", Topology = BackupTopology.Standalone, Memory = 1 << 30, Databases = 16 },
    };

    [Fact]
    public void Plan_AFittingSource_SaysWhatAndHowLong()
    {
        var plan = Plan(s_request, new());

        Assert.Empty(plan.Refusals);
        Assert.Equal(
            "takes over the Service shop/old, a single server with Redis 7.0.1: 50,000 keys and 30.0 MiB in about 3 s. "
            + "At the switch, writers wait about 0.6 s",
            plan.Summary);
    }

    [Fact]
    public void Plan_EverythingWrong_RefusesAllAtOnce()
    {
        var target = new TakeoverTarget { Topology = BackupTopology.Cluster, Memory = 1 << 20, ExpiresFields = false };
        var survey = new SourceSurvey
        {
            Blocked = ["DUMP", SourceSurvey.Config],
            ModuleTypes = ["ReJSON-RL"],
            Fences = [new(WriteFence.Closed, 1234)],
        };

        var plan = Plan(s_request with { Target = target }, survey, "db3:keys=1,subexpiry=1");

        Assert.Equal(
            ["RI8001", "RI8012", "RI7018", "RI7018", "RI7018", "RI7018", "RI8004", "RI8009"],
            plan.Refusals.Select(refusal => refusal.Code));
        Assert.Matches(
            "DUMP.*maxmemory.*database 3.*hash fields.*declared: json",
            string.Concat(plan.Refusals.Select(refusal => refusal.Text)));
    }

    [Theory]
    [InlineData("", "declared: json, search.")]
    [InlineData("json", "declared: search.")]
    [InlineData("json search", null)]
    [InlineData("/modules/own.so", null)]
    public void Plan_SourceUsesModules_NeedsThemDeclared(string declared, string? refusal)
    {
        var survey = new SourceSurvey { ModuleTypes = ["ReJSON-RL", "vectorset"], Indexes = ["books"] };
        var modules = declared.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var target = s_request.Target with { Modules = modules, MayHaveOtherTypes = true };

        var plan = Plan(s_request with { Target = target, AllowClientChanges = true }, survey);

        Assert.Equal(refusal is null, !plan.Refusals.Any());
        Assert.All(plan.Refusals, found => Assert.EndsWith(refusal, found.Text));
    }

    [Fact]
    public void Plan_RedisBeforeTracking_IsRefused() => Assert.Matches(
        "^RI8001 .* Redis 6.2", $"{Assert.Single(Plan(s_request, new(), "redis_version:6.0.16").Refusals)}");

    [Fact]
    public void Plan_ALargeBusyKey_IsRefused_ButOnlyAWarningInARehearsal()
    {
        var survey = new SourceSurvey { Busy = [("queue", 200 << 20)] };

        var rehearsal = Plan(s_request with { Rehearse = true }, survey);

        Assert.Contains("queue (200.0 MiB)", Assert.Single(Plan(s_request, survey).Refusals).Cause);
        Assert.Empty(rehearsal.Refusals);
        Assert.Empty(rehearsal.Warnings);
        Assert.Equal("RI8008", Assert.Single(rehearsal.SwitchRefusals).Code);
        Assert.Empty(Plan(s_request, survey).SwitchRefusals);
        Assert.Empty(Plan(s_request with { MaxPause = TimeSpan.FromSeconds(15) }, survey).Refusals);
    }

    [Fact]
    public void Plan_SlowRoundTripsAndSmallKeys_DoesNotAdviseTrimming()
    {
        var survey = new SourceSurvey { Busy = [("counter", 248)], RoundTrip = TimeSpan.FromMilliseconds(200) };

        var refusal = Assert.Single(Plan(s_request, survey).Refusals);

        Assert.Matches("^RI8008 .* round trips", $"{refusal}");
        Assert.DoesNotMatch("counter|trim", $"{refusal}");
    }

    [Fact]
    public void Problems_TwoMastersOrAnUnreachableOne_AreNamed()
    {
        var source = new Installation(
            [Master("a"), Master("b")], [new(new("c", 1), "refused", true), new(new("d", 1), "refused", false)]);

        Assert.Equal(["c:1 can't be asked (refused)", "it has several masters: a:6379, b:6379"], source.Problems());
    }

    internal static FoundServer Master(string pod, string more = "") => new(
        new(pod, 6379, IsPod: true), "",
        InfoText.Parse($"redis_version:7.0.1\nrole:master\nused_memory:{30 << 20}\ndb0:keys=50000\n{more}"));

    private static TakeoverPlan Plan(TakeoverRequest request, SourceSurvey survey, string info = "") =>
        new TakeoverPlanner(request, new([Master("a", info)], []), survey).Plan(new([], [], []), ownFence: null);
}
