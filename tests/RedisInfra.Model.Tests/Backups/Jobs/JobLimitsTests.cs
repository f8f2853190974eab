using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Backups.Jobs;

/// <summary>Deadlines and disk space follow from the data, and declared limits are compared with it.</summary>
public sealed class JobLimitsTests
{
    private const long Gibibyte = 1L << 30;

    private static readonly RestorePlan s_plan =
        new("backup one", TimeSpan.FromHours(3), ServerMemory: 26 * Gibibyte) { FileBytes = 60 * Gibibyte };

    [Theory]
    [InlineData(1, 2)]
    [InlineData(54, 3)]
    [InlineData(2160, 12)]
    public void ForBackup_AnyMemory_HasRoomForIt_AndReservesLittle(int gibibytes, int hours)
    {
        var size = new JobLimits().ForBackup(gibibytes * Gibibyte);

        Assert.Equal(
            (TimeSpan.FromHours(hours), gibibytes * Gibibyte, Gibibyte),
            (size.Deadline, size.ScratchBytes(), size.DiskRequest));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(9, false)]
    public void CheckGranted_ClusterLowersTheLimit_Warns(long gibibytes, bool warns)
    {
        var size = new JobLimits().ForBackup(memory: 8L << 30);

        Assert.Equal(warns, JobLimits.CheckGranted("backup", size, gibibytes << 30) is not null);
    }

    [Fact]
    public void ForBackup_WithAPvc_OnlyNeedsTheNodeForLogs()
    {
        var size = new JobLimits { ScratchSize = 9 * Gibibyte }.ForBackup(Gibibyte);

        Assert.Equal((9 * Gibibyte, JobSize.Overhead), (size.ScratchBytes(), size.DiskLimit));
    }

    [Theory]
    [InlineData(2, null, null, null, Severity.Error, "restore.timeout")]
    [InlineData(4, null, null, null, Severity.Warning, "restore.timeout")]
    [InlineData(null, 59, null, null, Severity.Error, "restore.scratchSize")]
    [InlineData(null, null, 60, null, Severity.Error, "restore.scratchLimit")]
    [InlineData(null, null, null, 20, Severity.Warning, "restore.serverMemory")]
    public void CheckRestore_ALimitIsTooSmall_NamesIt(
        int? hours, int? size, int? limit, int? memory, Severity severity, string setting)
    {
        var limits = new JobLimits
        {
            Timeout = hours is null ? null : TimeSpan.FromHours(hours.Value),
            ScratchSize = size * Gibibyte,
            ScratchLimit = limit * Gibibyte,
        };

        var finding = Assert.Single(limits.CheckRestore("restore", s_plan, memory * Gibibyte));

        Assert.Equal(("RI7080", severity), (finding.Code, finding.Severity));
        Assert.Contains(setting, finding.Remedy);
    }

    [Fact]
    public void CheckBackup_LimitsThatFullServersExceed_AreOnlyWarnings()
    {
        var limits = new JobLimits { Timeout = TimeSpan.FromMinutes(10), ScratchSize = Gibibyte };

        Assert.Equal(
            [Severity.Warning, Severity.Warning],
            limits.CheckBackup("backups", 60 * Gibibyte).Select(finding => finding.Severity));
        Assert.Empty(limits.CheckBackup("backups", Gibibyte));
    }

    [Fact]
    public void SizeBefore_ShardsAreRemoved_HasRoomForTheOldServers()
    {
        var running = new BackupSettings("a/b", BackupTopology.Cluster, [new("0", "a", 1)], "", "", new(Last: 1))
        {
            Size = new JobLimits().ForBackup(6 * Gibibyte),
        };
        var spec = new BackupCheckSpec("b-backup", running with { Size = new JobLimits().ForBackup(Gibibyte) }, "");

        Assert.Equal(running.Size, spec.SizeBefore(running));
    }
}
