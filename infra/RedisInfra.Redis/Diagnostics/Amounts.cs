using System.Globalization;

namespace RedisInfra.Redis.Diagnostics;

/// <summary>Formats numbers for people.</summary>
public static class Amounts
{
    /// <summary>How many items a message names before it only counts the rest.</summary>
    public const int MaxNamed = 6;

    private const int SecondsPerMinute = 60;
    private const int SecondsPerHour = 3600;

    /// <summary>"1,234".</summary>
    public static string Count(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>"1 slot", "1,234 slots".</summary>
    public static string Count(long number, string noun) => $"{Count(number)} {noun}{(number == 1 ? "" : "s")}";

    /// <summary>"a, b and 3 more".</summary>
    public static string List(IEnumerable<string> items, int maxNamed = MaxNamed)
    {
        var names = items.ToList();
        var shown = string.Join(", ", names.Take(maxNamed));
        return names.Count > maxNamed ? $"{shown} and {Count(names.Count - maxNamed)} more" : shown;
    }

    /// <summary>"a is down; b is full; and 3 more".</summary>
    public static string Clauses(IEnumerable<string> items, int maxNamed = MaxNamed)
    {
        var clauses = items.ToList();
        var shown = string.Join("; ", clauses.Take(maxNamed));
        return clauses.Count > maxNamed ? $"{shown}; and {Count(clauses.Count - maxNamed)} more" : shown;
    }

    /// <summary>"512 B", "1.5 MiB".</summary>
    public static string Bytes(long bytes) => bytes switch
    {
        < 1L << 10 => $"{bytes} B",
        < 1L << 20 => Scaled(bytes, 10, "KiB"),
        < 1L << 30 => Scaled(bytes, 20, "MiB"),
        _ => Scaled(bytes, 30, "GiB"),
    };

    /// <summary>A time that was measured: "3.2 s", "2 min 5 s", "1 h 3 min".</summary>
    public static string Time(TimeSpan time) => time.TotalSeconds switch
    {
        < SecondsPerMinute => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.0} s"),
        < SecondsPerHour => $"{(int)time.TotalMinutes} min {time.Seconds} s",
        _ => $"{(int)time.TotalHours} h {time.Minutes} min",
    };

    /// <summary>An estimated time, rounded to what an estimate can say: "4 s", "2 min", "1 h 3 min".</summary>
    public static string About(TimeSpan time)
    {
        var seconds = (long)Math.Ceiling(time.TotalSeconds);
        return seconds switch
        {
            <= 1 => "1 s",
            < SecondsPerMinute => $"{seconds} s",
            < SecondsPerHour => $"{(seconds + SecondsPerMinute - 1) / SecondsPerMinute} min",
            _ => $"{seconds / SecondsPerHour} h {seconds % SecondsPerHour / SecondsPerMinute} min",
        };
    }

    private static string Scaled(long bytes, int shift, string unit) =>
        (bytes / (double)(1L << shift)).ToString("F1", CultureInfo.InvariantCulture) + " " + unit;
}
