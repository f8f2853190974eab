using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Previews;

namespace RedisInfra.Cli.Tests.Deploy;

public sealed class UpdateProgressTests
{
    private const string Urn = "urn:pulumi:dev::shop::redisinfra:index:Topology::orders-topology";
    private const string Move = "moved 1,024 of 4,096 slots, 1,250,000 keys at 120,000 a second, about 30 s left [x]";

    private readonly UpdateProgress _progress = new([new PreviewMessage(Urn, "previewed")], TimeProvider.System);

    [Theory]
    [InlineData(Move, 0.25)]
    [InlineData("restart 3 of 8: orders-0: 1 of 2 pods ready", 0.25)]
    [InlineData("1 of 2 pods ready", 0.5)]
    [InlineData("copy: 0 of 0 keys", 0.0)]
    [InlineData("waits for 2 of 4 volumes to grow", null)]
    public void Fraction_Always_OnlyCountsWhatIsDone(string message, double? expected) =>
        Assert.Equal(expected, new RunningStep(Urn, "update", 0) { Progress = message }.Fraction);

    [Theory]
    [InlineData(80)]
    [InlineData(120)]
    public void Render_MoveAmong108Steps_IsShownInFullAndFitsTheScreen(int width)
    {
        for (var shard = 0; shard < 108; shard++)
            Step("resourcePreEvent", $"{Urn}-{shard}");
        Step("resourcePreEvent");
        Say(Move, ephemeral: true);
        using var output = new StringWriter();
        var console = Terminal.Plain(output);
        console.Profile.Width = width;

        console.Write(LiveUpdate.Render(_progress));

        var lines = output.ToString().Split('\n');
        Assert.InRange(lines.Length, 1, 24);
        Assert.All(lines, line => Assert.InRange(line.Length, 0, width));
        Assert.Contains($"25 % {Move}", string.Join(' ', lines.Select(line => line.Trim())));
    }

    [Theory]
    [InlineData("resOutputsEvent", "updated in")]
    [InlineData("resOpFailedEvent", "failed after")]
    public void Read_StepEnds_LeavesALineAndIgnoresLateProgress(string ending, string outcome)
    {
        Step("resourcePreEvent");
        Say(Move, ephemeral: true);

        Assert.StartsWith($"  ~ Topology orders-topology {outcome} ", Step(ending));
        Assert.Empty(Say(Move, ephemeral: true));
        Assert.Empty(_progress.Running);
    }

    [Fact]
    public void Read_DeletionEnds_LeavesNoLineThatWouldBuryTheKeptPvcs()
    {
        Step("resourcePreEvent", op: "delete");
        Say("waits for the deletion", ephemeral: true);

        Assert.Empty(Step("resOutputsEvent", op: "delete"));
        Assert.Equal(1, _progress.FinishedSteps);
    }

    [Fact]
    public void Read_Messages_ShowsNewsAtOnceAndErrorsAtTheEnd()
    {
        Assert.Empty(Say("previewed"));
        Assert.Empty(Say("RI3021 orders: Stopped.", "error"));
        Assert.Equal("    warning: orders-topology: new", Say("new [effect: data]", "warning"));
        Assert.Equal("^C received", _progress.Read("""{"stdoutEvent":{"message":"^C received"}}"""));
        Assert.Equal("no event", _progress.Read("no event"));
        Assert.Equal("error: RI3021 orders: Stopped.\n", _progress.Errors);
    }

    [Fact]
    public void FormatChanges_SecretAndUnchangedOutputs_ShowNoValue()
    {
        var before = JsonNode.Parse("""{"a":{"port":1}}""");
        var after = JsonNode.Parse(
            """{"a":{"port":1,"host":"h","url":{"4dabf18193072939515e22adb298388d":"","plaintext":"x"}}}""");

        Assert.EndsWith(":\n    a.host: \"h\"\n    a.url: [secret]\n", StackOutputs.FormatChanges(before, after));
    }

    private string Step(string kind, string urn = Urn, string op = "update") =>
        Send(kind, new { metadata = new { op, urn, old = new { custom = true } } });

    private string Say(string message, string severity = "info", bool ephemeral = false) =>
        Send("diagnosticEvent", new { urn = Urn, message, severity, ephemeral });

    private string Send(string kind, object content) =>
        _progress.Read(JsonSerializer.Serialize(new Dictionary<string, object> { [kind] = content }));
}
