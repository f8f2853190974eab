using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Cli.Events;
using RedisInfra.Contract.Events;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Tests.Events;

public sealed class EventsViewTests
{
    private static readonly DateTimeOffset s_since = new(2026, 5, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Show_SeveralPods_MergesTheirEventsByTime()
    {
        var promoted = Recorded(
            "a-1", At(-5, "fence", "too old"), At(1, "wait", "routine"),
            At(3, EventNames.Failover, "a-1.a-pods.prod.svc.cluster.local replaced a-0.a-pods.prod.svc."));
        var killed = Recorded("a-0", At(2, EventNames.ServerEnd, "[ended]"));

        Assert.Equal(
            """
            TIME (UTC)           POD  EVENT       REASON
            2026-05-01 00:02:00  a-0  server-end  [ended]
            2026-05-01 00:03:00  a-1  failover    a-1 replaced a-0.

            Found 1 failover, 0 switchovers and 1 other event since 2026-05-01 00:00:00 UTC.

            """,
            Show(200, promoted, killed));
    }

    [Fact]
    public void Show_IncompleteHistories_SaysWhatIsMissing()
    {
        PodHistory[] pods =
        [
            new("a", "a-0") { Failure = "the pod doesn't exist" },
            new("a", "a-1") { Recorded = new(s_since.AddHours(2), []), VolumeProblem = "No space left" },
            Recorded("a-2", [.. Enumerable.Range(1, EventHistory.MaxPerKind).Select(at => At(at, "defragment", ""))]),
        ];

        var text = Show(200, pods);

        Assert.Contains("More may have happened:", text);
        Assert.Contains("a-0 couldn't be read: the pod doesn't exist", text);
        Assert.Contains("a-1 isn't being saved", text);
        Assert.Contains("a-1 is only complete from 2026-05-01 02:00:00", text);
        Assert.Contains("a-2 is only complete from 2026-05-01 00:01:00, because a pod keeps its last 64 memory", text);
        var json = JsonNode.Parse(EventsView.ToJson(new(pods, s_since, showsRoutine: false)))!;
        Assert.False((bool)json["complete"]!);
        Assert.Equal("unread unsaved short dropped", string.Join(' ', json["gaps"]!.AsArray().Select(g => g!["kind"])));
    }

    [Fact]
    public void Show_ManyUnreadPods_StaysShort()
    {
        var pods = Enumerable.Range(0, 216).Select(index => new PodHistory("a", $"a-{index}") { Failure = $"{index}" });

        Assert.InRange(Show(200, [.. pods]).Split('\n').Length, 3, 13);
    }

    [Theory]
    [InlineData(60)]
    [InlineData(80)]
    public void Show_ANarrowTerminal_IndentsTheRestOfAReason(int width)
    {
        var lines = Show(width, Recorded("a-0", At(1, "fence", string.Join(' ', Enumerable.Repeat("word", 40)))));

        Assert.DoesNotContain("\nword", lines);
        Assert.Equal(41, lines.Split("word").Length);
    }

    [Fact]
    public void TerminationsOf_AnOomKill_NamesItAndNoFinishedInitContainer()
    {
        var time = s_since.UtcDateTime;
        var done = new V1ContainerState { Terminated = new() { FinishedAt = time } };
        var killed = new V1ContainerState { Terminated = new() { Reason = "OOMKilled", FinishedAt = time } };
        var status = new V1PodStatus
        {
            InitContainerStatuses = [new() { Name = "gate", Ready = true, State = done }],
            ContainerStatuses = [new() { Name = "redis", LastState = killed, RestartCount = 3 }],
        };

        Assert.Equal(
            "the container redis was killed for lack of memory (OOMKilled); it has restarted 3 times",
            Assert.Single(HistoryReader.TerminationsOf(new V1Pod { Status = status })).Reason);
    }

    [Theory]
    [InlineData("30m", 0.5)]
    [InlineData("7d", 168)]
    public void ParsePeriod_WithAUnit_IsThatTime(string text, double hours) =>
        Assert.Equal(hours, EventsCommand.ParsePeriod(text).TotalHours);

    [Theory]
    [InlineData("12")]
    [InlineData("0h")]
    [InlineData("d")]
    public void ParsePeriod_NoLengthOfTime_IsRefused(string text) =>
        Assert.Throws<DiagnosticException>(() => EventsCommand.ParsePeriod(text));

    private static PodEvent At(int minute, string name, string reason) => new(s_since.AddMinutes(minute), name, reason);

    private static PodHistory Recorded(string pod, params PodEvent[] events) =>
        new("a", pod) { Recorded = new(s_since.AddDays(-1), events) };

    private static string Show(int width, params PodHistory[] pods)
    {
        using var text = new StringWriter();
        var console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(text), Ansi = AnsiSupport.No });
        console.Profile.Capabilities.Ansi = false;
        console.Profile.Width = width;
        EventsView.Show(console, new(pods, s_since, showsRoutine: false));
        return text.ToString();
    }
}
