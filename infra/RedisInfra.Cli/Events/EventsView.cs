using System.Globalization;
using System.Text.Json;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Options;
using RedisInfra.Contract.Events;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Events;

/// <summary>A timeline as text for people, or as one JSON document.</summary>
internal static class EventsView
{
    /// <summary>If less room is left beside the other columns, a reason gets lines of its own.</summary>
    private const int MinReasonWidth = 40;

    private const int IndentBelow = 4;

    public static void Show(IAnsiConsole console, EventTimeline timeline)
    {
        if (timeline.Entries.Count > 0)
        {
            ShowEvents(console, timeline);
            console.WriteLine();
        }

        console.WriteLine(Summary(timeline));
        var groups = timeline.Gaps.GroupBy(gap => (gap.Kind, gap.Reason)).Select(group => Describe([.. group]));
        foreach (var line in Excerpt.Lines(groups))
            console.WriteLine(line);
    }

    public static string ToJson(EventTimeline timeline)
    {
        var document = new
        {
            Since = timeline.Since.UtcDateTime,
            Complete = timeline.Gaps.Count == 0,
            Events = timeline.Entries.Select(entry => new
            {
                Time = entry.Event.Time.UtcDateTime,
                entry.Source.Deployment,
                entry.Source.Pod,
                Kind = entry.Event.Kind.ToString().ToLowerInvariant(),
                Event = entry.Event.Name,
                entry.Event.Reason,
            }),
            Gaps = timeline.Gaps.Select(gap => new
            {
                gap.Source.Deployment,
                gap.Source.Pod,
                Kind = gap.Kind.ToString().ToLowerInvariant(),
                gap.Reason,
                Until = gap.Until?.UtcDateTime,
            }),
        };
        return JsonSerializer.Serialize(document, JsonText.Options);
    }

    private static void ShowEvents(IAnsiConsole console, EventTimeline timeline)
    {
        var podWidth = timeline.Entries.Max(entry => entry.Source.QualifiedPod.Length);
        var nameWidth = Math.Max("EVENT".Length, timeline.Entries.Max(entry => entry.Event.Name.Length));
        ShowRow(console, Columns("TIME (UTC)", "POD", "EVENT"), "REASON", "bold");
        foreach (var (source, entry) in timeline.Entries)
        {
            var columns = Columns(Format(entry.Time), source.QualifiedPod, entry.Name);
            ShowRow(console, columns, entry.Reason, StyleOf(entry.Kind));
        }

        string Columns(string time, string pod, string name) =>
            $"{time,-19}  {pod.PadRight(podWidth)}  {name.PadRight(nameWidth)}  ";
    }

    /// <summary>Wraps the reason within its column. Without a terminal, each event stays on one line.</summary>
    private static void ShowRow(IAnsiConsole console, string columns, string reason, string style)
    {
        var width = console.Profile.Width;
        var fitsBeside = width - columns.Length >= MinReasonWidth;
        var lines = fitsBeside
            ? WordWrap.Rows(columns + reason, width, indent: columns.Length)
            : WordWrap.Rows(new string(' ', IndentBelow) + reason, width, IndentBelow).Prepend(columns);
        foreach (var line in lines)
            console.MarkupLine($"[{style}]{Markup.Escape(line.TrimEnd())}[/]");
    }

    private static string StyleOf(EventKind kind) => kind switch
    {
        EventKind.Failover => "bold red",
        EventKind.Switchover => "bold",
        EventKind.Routine => "dim",
        _ => "default",
    };

    private static string Summary(EventTimeline timeline)
    {
        var failovers = timeline.Entries.Count(entry => entry.Event.Kind == EventKind.Failover);
        var switchovers = timeline.Entries.Count(entry => entry.Event.Kind == EventKind.Switchover);
        var others = timeline.Entries.Count - failovers - switchovers;
        var caveat = timeline.Gaps.Count == 0 ? "" : " More may have happened:";
        return $"Found {Amounts.Count(failovers, "failover")}, {Amounts.Count(switchovers, "switchover")} and "
            + $"{Amounts.Count(others, "other event")} since {Format(timeline.Since)} UTC.{caveat}";
    }

    /// <param name="gaps">The gaps of several pods, with the same kind and reason.</param>
    private static string Describe(List<HistoryGap> gaps)
    {
        var pods = Amounts.List(gaps.OrderByDescending(gap => gap.Until).Select(gap => gap.Source.QualifiedPod));
        var reason = gaps[0].Reason.TrimEnd('.');
        if (gaps.Max(gap => gap.Until) is { } until)
            return $"note: the history of {pods} is only complete from {Format(until)}, because {reason}.";
        return gaps[0].Kind == GapKind.Unread
            ? $"warning: the history of {pods} couldn't be read: {reason}."
            : $"warning: the history of {pods} isn't being saved, and may lack the events of earlier pods: {reason}.";
    }

    private static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
}
