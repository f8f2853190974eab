using k8s.Models;
using RedisInfra.Provider.Backups;

namespace RedisInfra.Provider.Tests.Backups;

public sealed class StuckBackupJobsTests
{
    [Theory]
    [InlineData("cache-backup", true)]
    [InlineData("cache-backup-test", true)]
    [InlineData("cache-backup-hold", true)]
    [InlineData("other-backup", false)]
    public void IsStuck_JobHasItsResultButDoesNotFinish_CountsForEachOwnCronJob(string owner, bool isStuck)
    {
        var cronJob = new V1OwnerReference { ApiVersion = "batch/v1", Kind = "CronJob", Name = owner, Uid = "1" };
        var job = new V1Job
        {
            Metadata = new() { OwnerReferences = [cronJob] },
            Status = new() { Conditions = [new() { Type = "FailureTarget", Status = "True" }] },
        };

        Assert.Equal(isStuck, StuckBackupJobs.IsStuck(job, "cache-backup"));
    }
}
