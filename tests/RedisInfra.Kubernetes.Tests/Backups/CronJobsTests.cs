using k8s.Models;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes.Backups;

namespace RedisInfra.Kubernetes.Tests.Backups;

public sealed class CronJobsTests
{
    [Theory]
    [InlineData("""{"decision":"fail","reason":"The keys need more."}""", "Error", "The keys need more.")]
    [InlineData("", "OOMKilled", "Its agent ran out of memory.")]
    [InlineData("the end of a log", "Error", "Job was active longer than specified deadline.")]
    public void FailedTest_IsReportedWithItsReason(string message, string reason, string expected)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(57);
        var cronJob = new V1CronJob { Metadata = new() { Name = "test", Uid = "cron" } };
        cronJob.Metadata.CreationTimestamp = now.UtcDateTime;
        var failed = new V1JobCondition
        {
            Type = "Failed",
            Status = "True",
            Message = "Job was active longer than specified deadline",
        };
        var job = new V1Job
        {
            Metadata = new() { Uid = "job", OwnerReferences = [new() { Uid = "cron" }] },
            Status = new() { StartTime = now.UtcDateTime, Conditions = [failed] },
        };
        var end = new V1ContainerStateTerminated { Message = message, Reason = reason };
        var pod = new V1Pod
        {
            Metadata = new() { OwnerReferences = [new() { Uid = "job" }] },
            Status = new() { ContainerStatuses = [new() { Name = "agent", State = new() { Terminated = end } }] },
        };

        Assert.Equal(expected, CronJobs.HistoryOf(cronJob, [job], [pod]).Judge(now, isTest: true)?.Cause);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void History_TheJobHasNotNoticedItsFailedPodYet_HasAFailureUnlessItRetries(int retries, bool hasFailed)
    {
        var cronJob = new V1CronJob { Metadata = new() { Name = "test", Uid = "cron" } };
        var job = new V1Job
        {
            Metadata = new() { Uid = "job", OwnerReferences = [new() { Uid = "cron" }] },
            Spec = new() { BackoffLimit = retries },
            Status = new() { StartTime = DateTime.UnixEpoch },
        };
        var state = new V1ContainerState { Terminated = new() { ExitCode = 1 } };
        var pod = new V1Pod
        {
            Metadata = new() { OwnerReferences = [new() { Uid = "job" }] },
            Status = new() { ContainerStatuses = [new() { Name = "agent", State = state }] },
        };

        Assert.Equal(hasFailed, CronJobs.HistoryOf(cronJob, [job], [pod]).LastFailure is not null);
    }

    [Fact]
    public void History_UpHasTakenABackupBeforeTheCronJobExisted_CountsIt()
    {
        var time = DateTimeOffset.UnixEpoch.AddYears(57);
        var annotations = new Dictionary<string, string> { [BackupLayout.FirstBackup] = $"{time:O}" };
        var cronJob = new V1CronJob { Metadata = new() { Name = "backup", Uid = "cron", Annotations = annotations } };

        Assert.Equal(time, CronJobs.HistoryOf(cronJob, [], []).LastSuccess);
    }

    [Fact]
    public void History_PodOfAJobHasLeftAReport_HasIt()
    {
        var cronJob = new V1CronJob { Metadata = new() { Name = "backup", Uid = "cron" } };
        var job = new V1Job { Metadata = new() { Uid = "job", OwnerReferences = [new() { Uid = "cron" }] } };
        var report = new HoldReport(DateTimeOffset.UnixEpoch, Held: 1, "Keys have disappeared.") { Newest = "id" };
        var message = Document.Write(new LogLine("report", "") { Holds = report });
        var state = new V1ContainerState { Terminated = new() { Message = message } };
        var pod = new V1Pod
        {
            Metadata = new() { OwnerReferences = [new() { Uid = "job" }] },
            Status = new() { ContainerStatuses = [new() { Name = "agent", State = state }] },
        };

        Assert.Equal(report, CronJobs.HistoryOf(cronJob, [job], [pod]).Holds);
        Assert.Null(CronJobs.HistoryOf(cronJob, [], [pod]).Holds);
    }
}
