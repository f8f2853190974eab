using RedisInfra.Model.Backups.History;

namespace RedisInfra.Model.Tests.Backups.History;

/// <summary>What status concludes from the Jobs that are left. Times are minutes.</summary>
public sealed class HoldReportTests
{
    private static readonly JobHistory s_none = new("a", default, TimeSpan.FromHours(2), null, null);

    [Fact]
    public void Judge_NothingHasRunYet_FindsNothing() => Assert.Null(Judge(s_none, s_none));

    [Fact]
    public void Judge_TheNewestReport_Wins()
    {
        Assert.Equal("RI7040", Judge(Reporting(5, held: 1), Reporting(4, held: 0) with { LastSuccess = At(6) }));
        Assert.Equal("RI7040", Judge(Reporting(5, held: 1), check: null));
        Assert.Null(Judge(Reporting(5, held: 1), Reporting(6, held: 0) with { LastFailure = At(2) }));
        Assert.Null(Judge(Reporting(7, held: 0), Reporting(6, held: 1) with { LastFailure = At(5) }));
    }

    [Fact]
    public void Judge_JobsAreGone_AsksTheCronJobOfTheCheck()
    {
        var scheduled = s_none with { LastFinishedSchedule = At(10) };

        Assert.Equal("RI7041", Judge(s_none, scheduled));
        Assert.Equal("RI7041", Judge(Reporting(5, held: 0), scheduled with { LastSuccess = At(3) }));
        Assert.Null(Judge(Reporting(5, held: 1), scheduled with { LastSuccess = At(11) }));
    }

    [Fact]
    public void Judge_CheckCouldNotReadTheTarget_IsNotOkUntilAJobCan()
    {
        var failed = s_none with { LastFailure = At(10) };

        Assert.Equal("RI7041", Judge(Reporting(5, held: 0), failed));
        Assert.Null(Judge(Reporting(15, held: 0), failed));
    }

    private static DateTimeOffset At(int minute) => DateTimeOffset.UnixEpoch.AddMinutes(minute);

    private static JobHistory Reporting(int minute, int held) =>
        s_none with { Holds = new(At(minute), held, "") { Newest = held > 0 ? "id" : null } };

    private static string? Judge(JobHistory backups, JobHistory? check) =>
        JobHistory.JudgeHolds("a", backups, check)?.Code;
}
