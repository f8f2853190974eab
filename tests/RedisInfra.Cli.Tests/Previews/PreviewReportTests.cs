using RedisInfra.Cli.Previews;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Tests.Previews;

public sealed class PreviewReportTests
{
    private const string Pool = "redisinfra:index:TwemproxyPool";
    private const string Topology = "redisinfra:index:Topology";
    private const string Service = "kubernetes:core/v1:Service";
    private const string Bucket = "aws:s3/bucket:Bucket";
    private const string Labelled =
        """{ "metadata": { "labels": { "app.kubernetes.io/managed-by": "redisinfra" } } }""";

    private PreviewBuilder _preview = new(Pool, "cache");
    private bool _hasDiffOption;

    private PreviewReport Report => new PreviewReporter([], null).Review(
        _preview.Build() with { IsUnfolded = _hasDiffOption }, new() { Target = "Kubernetes: lab" });

    [Fact]
    public void ToText_ScaleOut_HasTheEffectsFirstAndOneLineForTheDeployment()
    {
        _preview.Add("same", Pool, "cache");
        _preview.Say(UpdateTopology(), EffectKind.Data, "9 keys move");
        var service = _preview.AddChild("create", Service, "cache-service", Labelled);
        _preview.Say(service, "RI2253 cache: Small.", "warning");
        _preview.Say(_preview.AddChild("create", Topology, "cache-b-topology"), "a test pod tries the export");

        Assert.Equal(
            """
            Effects:
                data: cache: 9 keys move

            warning: RI2253 cache: Small.

            Notes:
                cache-b-topology: a test pod tries the export

            Changes:
                ~ TwemproxyPool cache update: 2 to create (Service), 1 to update
            Resources: 1 to update, 2 to create, 1 unchanged (--diff shows the details)

            Kubernetes: lab

            """,
            Report.ToText());
    }

    [Fact]
    public void ToText_108Shards_IsNoLongerThanFor4()
    {
        Assert.InRange(LinesFor(shards: 108), 1, LinesFor(shards: 4));

        int LinesFor(int shards)
        {
            _preview = new(Pool, "cache");
            _preview.Add("same", Pool, "cache");
            foreach (var shard in Enumerable.Range(0, shards))
            {
                var urn = UpdateTopology($"cache-a-{shard}-topology");
                var rows = Enumerable.Range(0, shards).Select(row => $"\n  shard {row} is half full");
                _preview.Say(urn, EffectKind.Data, $"{shard * 100} keys move{string.Concat(rows)}");
                _preview.Say(urn, $"{shard * 100} keys stay");
            }

            return Report.ToText().Split('\n').Length;
        }
    }

    [Fact]
    public void ToText_AnotherConsentCodeForEachShard_ShowsEachCode()
    {
        var shards = Enumerable.Range(0, 108).ToList();
        foreach (var shard in shards)
        {
            var loss = new Effect(EffectKind.DataLoss, $"keys are lost\nallow change-{shard:x8}");
            _preview.Say(UpdateTopology($"cache-a-{shard}-topology"), $"{loss}", "warning");
        }

        var text = Report.ToText();

        Assert.All(shards, shard => Assert.Contains($"change-{shard:x8}", text));
    }

    [Fact]
    public void ToText_PlanWithTablesAndAWarning_OnlyLeavesOutTheTables()
    {
        var plan = new Effect(EffectKind.Data, "9 keys move\n  a -> b\nfill:\n  a 9 %\nwarning: A key is large.");
        _preview.Add("same", Pool, "cache");
        _preview.Say(UpdateTopology(), $"{plan}");

        Assert.Contains("cache: 9 keys move\n      warning: A key is large.\n\n", Report.ToText());
        Assert.Contains("9 keys move<br>warning: A key is large. |", Report.ToMarkdown());
    }

    [Fact]
    public void ToText_WithDiffOption_HasTheTablesAndEveryEffectAndResource()
    {
        _hasDiffOption = true;
        _preview.Add("same", Pool, "cache");
        _preview.Say(UpdateTopology(), EffectKind.Data, "9 keys move\n  a -> b");
        _preview.Say(urn: "", EffectKind.Stop, "shard 1 stops");
        _preview.Say(urn: "", EffectKind.Stop, "shard 2 stops");

        Assert.Contains("9 keys move\n        a -> b\n", Report.ToText());
        Assert.DoesNotContain("more like this", Report.ToText());
        Assert.Contains($"Changes:\n    ~ {Topology} cache-topology update\nResources: ", Report.ToText());
    }

    [Fact]
    public void ToText_WarningOfANewResource_IsAnEffectWithAllItsLines()
    {
        var warning = new Effect(EffectKind.Data, "it can't be formed\n  a reason\n  the last reason");
        _preview.Add("create", Pool, "cache");
        _preview.Say(_preview.AddChild("create", Topology, "cache-topology"), $"{warning}", "warning");

        Assert.Matches("(?s)^Effects:\n    data: cache: it can't be formed\n.* the last reason\n", Report.ToText());
    }

    [Fact]
    public void Report_ResourcesOfTheProgram_AreAllListed_AlsoBelowOurComponent()
    {
        _preview.Add("same", Pool, "cache");
        _preview.AddChild("delete", Service, "cache-mine");
        _preview.AddChild("update", "random:index/randomPassword:RandomPassword", "cache-token");
        var buckets = Enumerable.Range(0, 30).Select(number => $"logs-{number}").ToList();
        buckets.ForEach(name => _preview.Add("delete", Bucket, name));

        Assert.All([Report.ToText(), Report.ToMarkdown()], text =>
        {
            Assert.Contains($"- {Service} cache-mine delete", text);
            Assert.Contains("RandomPassword cache-token update", text);
            Assert.All(buckets, name => Assert.Contains($"- {Bucket} {name} delete", text));
        });
        Assert.StartsWith("**RedisInfra loses no key, but doesn't check 32 other changes.**\n", Report.ToMarkdown());
    }

    [Fact]
    public void ToText_TallerThanTheTerminal_EndsWithTheMostSeriousEffect()
    {
        _preview.Add("same", Pool, "cache");
        _preview.Say(UpdateTopology(), EffectKind.DataLoss, "9 keys are lost");
        _preview.Say(UpdateTopology("cache-b-topology"), EffectKind.Data, "9 keys move");
        foreach (var number in Enumerable.Range(0, 40))
            _preview.Add("create", Bucket, $"logs-{number}");

        Assert.EndsWith("cache: 9 keys are lost\n\nKubernetes: lab\n", Report.ToText(width: 120, height: 38));
        Assert.StartsWith("Effects:", Report.ToText(width: 120, height: 60));
    }

    [Theory]
    [InlineData(EffectKind.Data, "**No key is lost.**")]
    [InlineData(EffectKind.Restart, "**No key is lost.** Pods restart.")]
    [InlineData(EffectKind.Lockout, "**No key is lost.** Applications may be locked out.")]
    [InlineData(EffectKind.DataLoss, "**This change loses data.**")]
    [InlineData(EffectKind.Unknown, "**This change couldn't be fully checked.**")]
    public void ToMarkdown_Effect_BeginsWithTheVerdict(EffectKind kind, string verdict)
    {
        _preview.Say(UpdateTopology(), kind, "it happens");

        Assert.StartsWith($"{verdict}\n\n| effect |", Report.ToMarkdown());
    }

    [Fact]
    public void ToMarkdown_NoChangeButAWarning_SaysBoth_AndHasNoNotes()
    {
        _preview.Say(_preview.AddChild("same", Topology, "cache-topology"), "RI2253 cache: Small.", "warning");
        _preview.Say(urn: "", "the program prints hunter2");

        Assert.StartsWith("**Nothing changes.** The preview has 1 warning.\n", Report.ToMarkdown());
        Assert.DoesNotContain("hunter2", Report.ToMarkdown());
    }

    private string UpdateTopology(string name = "cache-topology") => _preview.AddChild("update", Topology, name);
}
