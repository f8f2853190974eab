using System.Text.RegularExpressions;
using Cronos;

namespace RedisInfra.Components;

/// <summary>Schedules of CronJobs.</summary>
internal static partial class CronSchedule
{
    /// <summary>The period in which schedules are evaluated: two years, the first of which is a leap year.</summary>
    private static readonly DateTime s_from = new(2028, 1, 1, 0, 0, 0, DateTimeKind.Utc), s_to = s_from.AddYears(2);

    /// <summary>Whether Kubernetes accepts the schedule, and the schedule runs at least once a year.</summary>
    public static bool IsValid(string schedule) => Times(schedule).Skip(1).Any();

    /// <summary>
    /// The time without a success after which a CronJob is overdue: twice the longest gap between two runs.
    /// </summary>
    public static long OverdueSeconds(string schedule)
    {
        var times = Times(schedule).ToList();
        return 2 * (long)times.Zip(times.Skip(1), (time, next) => next - time).Max().TotalSeconds;
    }

    /// <summary>An hourly schedule, at a minute by which a Job of the given schedule has usually ended.</summary>
    public static string HourlyAfter(string schedule) => $"{(Times(schedule).First().Minute + 10) % 60} * * * *";

    private static IEnumerable<DateTime> Times(string schedule) =>
        KubernetesSyntax().IsMatch(schedule) && CronExpression.TryParse(schedule, out var parsed)
            ? parsed.GetOccurrences(s_from, s_to) : [];

    /// <summary>
    /// The syntax that Kubernetes accepts. The Cronos library also accepts L, W, #, and 7 for Sunday.
    /// </summary>
    [GeneratedRegex(
        @"^(@(hourly|daily|weekly|monthly)|([\d*,/-]+ +){3}([\d*,/-]|[a-zA-Z]{3})+ +([0-6*,/-]|[a-zA-Z]{3})+)$")]
    private static partial Regex KubernetesSyntax();
}
