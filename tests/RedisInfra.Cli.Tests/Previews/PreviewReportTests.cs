using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Tests.Previews;

public sealed class PreviewReportTests
{
    private const string Pool = "redisinfra:index:TwemproxyPool";
    private const string Topology = "redisinfra:index:Topology";
    private const string Service = "kubernetes:core/v1:Service";
    private const string Bucket = "aws:s3/bucket:Bucket";

    private readonly JsonArray _steps = [];
    private readonly JsonArray _messages = [];
    private bool _hasDiffOption;

    private PreviewReport Report
    {
        get
        {
            var counts = _steps.CountBy(step => $"{step!["op"]}")
                .Select(count => KeyValuePair.Create(count.Key, (JsonNode?)count.Value));
            var json = new JsonObject
            {
                ["steps"] = _steps.DeepClone(),
                ["diagnostics"] = _messages.DeepClone(),
                ["changeSummary"] = new JsonObject(counts),
            };
            var preview = PreviewDocument.Read(json) with { IsUnfolded = _hasDiffOption };
            return new PreviewReview([], null).Review(preview, new() { Target = "Kubernetes: lab" });
        }
    }

    [Fact]
    public void ToText_ScaleOut_HasTheEffectsFirstAndOneLineForTheDeployment()
    {
        Add("same", Pool, "cache");
        Say(AddChild("update", Topology, "cache-topology"), $"{new Effect(EffectKind.Data, "9 keys move")}");
        Say(AddChild("create", Service, "cache-service", isLabelled: true), "RI2253 cache: Small.", "warning");
        Say(AddChild("create", Topology, "cache-b-topology"), "a test pod tries the export");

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
            _steps.Clear();
            _messages.Clear();
            Add("same", Pool, "cache");
            foreach (var shard in Enumerable.Range(0, shards))
            {
                var urn = AddChild("update", Topology, $"cache-a-{shard}-topology");
                var rows = Enumerable.Range(0, shards).Select(row => $"\n  shard {row} is half full");
                Say(urn, $"{new Effect(EffectKind.Data, $"{shard * 100} keys move{string.Concat(rows)}")}");
                Say(urn, $"{shard * 100} keys stay");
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
            Say(AddChild("update", Topology, $"cache-a-{shard}-topology"), $"{loss}", "warning");
        }

        var text = Report.ToText();

        Assert.All(shards, shard => Assert.Contains($"change-{shard:x8}", text));
    }

    [Fact]
    public void ToText_PlanWithTablesAndAWarning_OnlyLeavesOutTheTables()
    {
        var plan = new Effect(EffectKind.Data, "9 keys move\n  a -> b\nfill:\n  a 9 %\nwarning: A key is large.");
        Add("same", Pool, "cache");
        Say(AddChild("update", Topology, "cache-topology"), $"{plan}");

        Assert.Contains("cache: 9 keys move\n      warning: A key is large.\n\n", Report.ToText());
        Assert.Contains("9 keys move<br>warning: A key is large. |", Report.ToMarkdown());
    }

    [Fact]
    public void ToText_WithDiffOption_HasTheTablesAndEveryEffectAndResource()
    {
        _hasDiffOption = true;
        Add("same", Pool, "cache");
        Say(AddChild("update", Topology, "cache-topology"), $"{new Effect(EffectKind.Data, "9 keys move\n  a -> b")}");
        Say(urn: "", $"{new Effect(EffectKind.Stop, "shard 1 stops")}");
        Say(urn: "", $"{new Effect(EffectKind.Stop, "shard 2 stops")}");

        Assert.Contains("9 keys move\n        a -> b\n", Report.ToText());
        Assert.DoesNotContain("more like this", Report.ToText());
        Assert.Contains($"Changes:\n    ~ {Topology} cache-topology update\nResources: ", Report.ToText());
    }

    [Fact]
    public void ToText_WarningOfANewResource_IsAnEffectWithAllItsLines()
    {
        var warning = new Effect(EffectKind.Data, "it can't be formed\n  a reason\n  the last reason");
        Add("create", Pool, "cache");
        Say(AddChild("create", Topology, "cache-topology"), $"{warning}", "warning");

        Assert.Matches("(?s)^Effects:\n    data: cache: it can't be formed\n.* the last reason\n", Report.ToText());
    }

    [Fact]
    public void Report_ResourcesOfTheProgram_AreAllListed_AlsoBelowOurComponent()
    {
        Add("same", Pool, "cache");
        AddChild("delete", Service, "cache-mine");
        AddChild("update", "random:index/randomPassword:RandomPassword", "cache-token");
        var buckets = Enumerable.Range(0, 30).Select(number => $"logs-{number}").ToList();
        buckets.ForEach(name => Add("delete", Bucket, name));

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
        Add("same", Pool, "cache");
        Say(AddChild("update", Topology, "cache-topology"), $"{new Effect(EffectKind.DataLoss, "9 keys are lost")}");
        Say(AddChild("update", Topology, "cache-b-topology"), $"{new Effect(EffectKind.Data, "9 keys move")}");
        foreach (var number in Enumerable.Range(0, 40))
            Add("create", Bucket, $"logs-{number}");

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
        Say(AddChild("update", Topology, "cache-topology"), $"{new Effect(kind, "it happens")}");

        Assert.StartsWith($"{verdict}\n\n| effect |", Report.ToMarkdown());
    }

    [Fact]
    public void ToMarkdown_NoChangeButAWarning_SaysBoth_AndHasNoNotes()
    {
        Say(AddChild("same", Topology, "cache-topology"), "RI2253 cache: Small.", "warning");
        Say(urn: "", "the program prints hunter2");

        Assert.StartsWith("**Nothing changes.** The preview has 1 warning.\n", Report.ToMarkdown());
        Assert.DoesNotContain("hunter2", Report.ToMarkdown());
    }

    private static string Urn(string type, string name) => $"urn:pulumi:dev::shop::{type}::{name}";

    private string AddChild(string op, string type, string name, bool isLabelled = false)
    {
        var labels = isLabelled ? """{ "app.kubernetes.io/managed-by": "redisinfra" }""" : "{}";
        var state = new JsonObject
        {
            ["parent"] = Urn(Pool, "cache"),
            ["inputs"] = JsonNode.Parse($$"""{ "metadata": { "labels": {{labels}} } }"""),
        };
        return Add(op, $"{Pool}${type}", name, state);
    }

    private string Add(string op, string type, string name, JsonObject? state = null)
    {
        var urn = Urn(type, name);
        _steps.Add(new JsonObject { ["op"] = op, ["urn"] = urn, [op == "delete" ? "oldState" : "newState"] = state });
        return urn;
    }

    private void Say(string urn, string text, string severity = "info") =>
        _messages.Add(new JsonObject { ["urn"] = urn, ["message"] = text, ["severity"] = severity });
}
