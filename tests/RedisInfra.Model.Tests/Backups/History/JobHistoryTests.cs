using RedisInfra.Model.Backups.History;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Backups.History;

public class JobHistoryTests
{
    /// <summary>Times are minutes ago, and the schedule is hourly.</summary>
    [Theory]
    [InlineData(100, null, null, false, "")]
    [InlineData(130, null, null, false, "RI7010 Error")]
    [InlineData(900, 130, 10, false, "RI7010 Error")]
    [InlineData(900, 70, 10, false, "RI7010 Warning")]
    [InlineData(100, null, 10, true, "RI7010 Error")]
    [InlineData(900, 10, 70, true, "")]
    public void Judge_FindsWhatIsOverdueOrHasFailedLast(
        int created, int? success, int? failure, bool isTest, string expected)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(57);
        DateTimeOffset? Ago(int? minutes) => minutes is null ? null : now.AddMinutes(-minutes.Value);

        var history = new JobHistory("a", Ago(created)!.Value, TimeSpan.FromHours(2), Ago(success), Ago(failure))
        {
            LastScheduled = Ago(10),
        };

        var finding = history.Judge(now, isTest);

        Assert.Equal(expected, $"{finding?.Code} {finding?.Severity}".Trim());
    }

    [Theory]
    [InlineData(10, false)]
    [InlineData(130, true)]
    public void JudgeSchedule_AllJobsFail_OnlyReportsThatNoneStarts(int scheduledMinutesAgo, bool isReported)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(57);
        var scheduled = now.AddMinutes(-scheduledMinutesAgo);
        var history = new JobHistory("a", now.AddDays(-1), TimeSpan.FromHours(2), LastSuccess: null, scheduled)
        {
            LastScheduled = scheduled,
        };

        Assert.Equal(isReported, history.JudgeSchedule(now, "list") is not null);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(130)]
    public void Judge_OnlyAJobThatWasStartedByHandHasSucceeded_NamesTheSchedule(int? scheduledMinutesAgo)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(57);
        var history = new JobHistory("a", now.AddDays(-1), TimeSpan.FromHours(2), LastSuccess: now, LastFailure: null)
        {
            LastScheduled = scheduledMinutesAgo is { } minutes ? now.AddMinutes(-minutes) : null,
        };

        var finding = history.Judge(now, isTest: false);

        Assert.Equal(Severity.Error, finding?.Severity);
        Assert.StartsWith("The schedule hasn't started a Job", finding?.Text);
    }
}
