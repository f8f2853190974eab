using System.CommandLine;
using System.IO.Compression;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Tests.Previews;

/// <summary>
/// Reviews what the Pulumi CLI 3.125 printed for <c>preview --json --show-sames</c>, without outputs and pods' files.
/// The kinds of effects were added to its messages later.
/// The change: the ephemeral server "cache", which has a hand-made user, gets more memory. The server "jobs", whose
/// PVC is deleted with it, is renamed to "queue". The server "archive" is removed. Of the pools of "pages", "alpha"
/// gets a shard with <c>onRingChange: remap</c>, and "beta" is removed with its PVCs.
/// </summary>
public sealed class PreviewReporterTests
{
    private readonly JsonNode _document = Recorded();

    [Theory]
    [InlineData("data-loss", "data-loss: jobs: it is removed, and its PVCs are deleted")]
    [InlineData("data-loss", "data-loss: pages: RI3462 pool \"pages/alpha\": ")]
    [InlineData("data-loss", "data-loss: pages: pages/beta is removed, and its PVCs are deleted")]
    [InlineData("drift", "drift: cache: RI4644 cache-0: the user guest was changed by hand")]
    [InlineData("restart", "restart: cache: 1 pod restarts, because of ")]
    public void Of_FailOn_RefusesTheEffect(string effect, string line) =>
        Assert.Contains($"\n    {line}", Review("--fail-on", effect).Refusal);

    [Theory]
    [InlineData(@"\+ RedisStandalone queue create: \d+ resources")]
    [InlineData(@"~ RedisStandalone cache update: \d+ to update \(StatefulSet\)")]
    [InlineData(@"- RedisStandalone jobs delete: \d+ resources")]
    [InlineData(@"~ TwemproxyPool pages update: \d+ to delete \(.*StatefulSet\), .*")]
    public void Review_PreviewWithChanges_HasALineForEachDeployment(string line) =>
        Assert.Matches($"\n    {line}\n", Review().Text);

    [Fact]
    public void Review_PreviewWithEffects_BeginsWithThemAndSaysThemOnce()
    {
        Drop("::queue");

        var text = Review().Text;

        Assert.StartsWith("Effects:\n    data-loss: ", text);
        Assert.Matches(@"\nResources: .*35 to delete, .*22 unchanged", text);
        Assert.Single(text.Split('\n'), line => line.Contains("RI4644"));
        Assert.DoesNotContain("[effect:", text);
    }

    [Fact]
    public void Review_RemovedDeployment_IsInTheVerdict()
    {
        Drop("::queue");

        Assert.StartsWith(
            "**This change loses data.** Servers are removed with their keys. Pods restart.",
            new PreviewReporter([], null).Review(PreviewDocument.Read(_document), new()).ToMarkdown());
    }

    [Fact]
    public void Of_RetainedPvc_IsKept() =>
        Assert.Contains("\n    data: archive: it is removed; its volumes are kept", Review().Text);

    [Fact]
    public void Of_Rename_IsRefusedWithoutFailOn()
    {
        Assert.Contains("RI6052 jobs: jobs is removed while queue is created", Review().Refusal);

        Drop("::queue");

        Assert.Null(Review().Refusal);
    }

    [Fact]
    public void Of_RenamedPool_IsRefused()
    {
        Drop("::queue");
        var alpha = Steps.Single(step => $"{step!["urn"]}".EndsWith("::pages-alpha-drain"))!;
        alpha["op"] = "create";

        Assert.StartsWith(
            "error: RI6052 pages/beta: pages/beta is removed while pages/alpha is created", Review().Refusal);
    }

    [Theory]
    [InlineData(true, "--fail-on", "unknown")]
    [InlineData(false, "--fail-on", "replace")]
    [InlineData(false)]
    public void Of_ServersThatCouldntBeChecked_OnlyFailWhereUnknownIsNamed(bool isRefused, params string[] options)
    {
        Drop("::queue");
        var warning = _document["diagnostics"]![0]!;
        warning["message"] = "warning: RI4690 cache: no answer [effect: unknown]\n";

        var (text, refusal) = Review(options);

        Assert.Contains("\n    unknown: cache: RI4690 cache: no answer", refusal ?? text);
        Assert.Equal(!isRefused, text.Contains("RI4690"));
        Assert.Equal(isRefused, refusal is not null);
    }

    [Fact]
    public void Review_DriftThatWasFoundBeforeThePreview_IsRefusedLikeOtherDrift()
    {
        var known = new PreviewReport { Effects = [new(EffectKind.Drift, "cache", "RI4906 Service cache")] };

        var report = new PreviewReporter([EffectKind.Drift], null).Review(PreviewDocument.Read(_document), known);

        Assert.Contains("\n    drift: cache: RI4906 Service cache", string.Join('\n', report.Refusals));
    }

    [Fact]
    public void Review_UnhealthyDeployment_IsRefusedLikeDrift()
    {
        var known = new PreviewReport { Effects = [new(EffectKind.Health, "cache", "RI4930")] };

        var report = new PreviewReporter([EffectKind.Drift], null).Review(PreviewDocument.Read(_document), known);

        Assert.Contains("health: cache: RI4930", string.Join('\n', report.Refusals));
    }

    [Fact]
    public void Review_FailedPreview_WritesRefusalsEffectsAndWarnings_ButNoMessageOfOtherPrograms()
    {
        var file = new FileInfo(Path.GetTempFileName());
        Say("warning", "RI2253 cache: The volume is small.");
        Say("error", "RI4801 cache: Add change-3f9a12c0 to allowDataLoss.");
        Say("error", "the value hunter2 is invalid");

        var report = new PreviewReporter([], file).Review(PreviewDocument.Read(_document), new());

        var markdown = File.ReadAllText(file.FullName);
        file.Delete();
        Assert.All([markdown, report.ToText()], text => Assert.Matches("(?s)change-3f9a12c0.*restart.*RI2253", text));
        Assert.DoesNotContain("hunter2", markdown);

        void Say(string severity, string message) =>
            _document["diagnostics"]!.AsArray().Add(new JsonObject { ["severity"] = severity, ["message"] = message });
    }

    private JsonArray Steps => _document["steps"]!.AsArray();

    private void Drop(string name) => Steps.RemoveAll(step => $"{step!["urn"]}".Contains(name));

    private (string Text, string? Refusal) Review(params string[] options)
    {
        var command = new Command("preview");
        PreviewReporter.AddOptionsTo(command);
        var report = PreviewReporter.From(command.Parse(options)).Review(PreviewDocument.Read(_document), new());
        return ((report with { Refusals = [] }).ToText(), report.IsRefused ? string.Join('\n', report.Refusals) : null);
    }

    private static JsonNode Recorded()
    {
        var file = Path.Combine(Repository.Root, "tests/RedisInfra.Cli.Tests/Previews/pulumi-3.125-preview.json.gz");
        using var packed = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        return JsonNode.Parse(packed)!;
    }
}
