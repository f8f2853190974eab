using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Backups.History;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Backups.History;

/// <summary>What retention leaves reaches <c>status</c>, although the Job succeeds.</summary>
public sealed class RetentionReportTests
{
    private static readonly DateTimeOffset s_now = new(2027, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly StoredBackup s_unreadable = new("20270101T120000Z-abcdef", null) { IsUnreadable = true };

    [Theory]
    [InlineData(0, "RI7093", Severity.Warning)]
    [InlineData(1, "RI7092", Severity.Warning)]
    [InlineData(RetentionReport.LastingFailures, "RI7092", Severity.Error)]
    public void Judge_JobHasSucceededAndLeftBackups_ReportsThem(int undeleted, string code, Severity severity)
    {
        var left = RetentionReport.Create([s_unreadable], undeleted, undeleted == 0 ? null : new string('x', 9000));
        var message = Document.Write(new LogLine("report", "") { Holds = new(s_now, 0, "") { Retention = left } });
        var history = new JobHistory("orders-backup", s_now, TimeSpan.FromHours(2), s_now, null)
        {
            Holds = Document.Read<LogLine>(message).Value!.Holds,
        };

        var finding = history.Judge(s_now, isTest: false);

        Assert.Equal((code, severity), (finding?.Code, finding?.Severity));
        Assert.InRange(message.Length, 0, 1024);
    }

    [Fact]
    public void Create_BackupNeedsAnotherKey_ReportsNothing() =>
        Assert.Null(RetentionReport.Create([s_unreadable with { NeedsOtherKey = true }], 0, null));
}
