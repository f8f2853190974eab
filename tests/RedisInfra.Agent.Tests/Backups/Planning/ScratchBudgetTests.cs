using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>The amounts are in GiB, on a disk of 100 GiB.</summary>
public sealed class ScratchBudgetTests
{
    private const long Gibibyte = 1L << 30;

    [Theory]
    [InlineData(50, 20, 20, null)]
    [InlineData(50, 20, 21, "backups.scratchLimit")]
    [InlineData(50, 60, 35, null)]
    [InlineData(50, 60, 36, "evict other pods")]
    [InlineData(13, 60, 3, null)]
    [InlineData(13, 60, 4, "evict other pods")]
    [InlineData(6, 60, 3, null)]
    [InlineData(6, 60, 4, "evict other pods")]
    public void Refusal_OnTheNode_KeepsTheLimitAndTheReserve(int free, int memory, int snapshots, string? reason)
    {
        var refusal = RefusalOf(new JobLimits().ForBackup(memory * Gibibyte), free, snapshots);

        Assert.Equal(reason is null, refusal == "");
        Assert.Contains(reason ?? "", refusal);
        Assert.Equal(reason is not null, refusal.Contains("backups.scratchSize"));
    }

    [Fact]
    public void Refusal_OnAPvc_LetsTheJobFillIt()
    {
        var size = new JobLimits { ScratchSize = 100 * Gibibyte }.ForBackup(Gibibyte);

        Assert.Equal("", RefusalOf(size, free: 98, snapshots: 98));
        Assert.Matches("^RI7082 .* Raise backups.scratchSize", RefusalOf(size, free: 98, snapshots: 99));
    }

    private static string RefusalOf(JobSize size, int free, int snapshots)
    {
        var settings = new BackupSettings("a/b", BackupTopology.Cluster, [], "", "", new(Last: 1)) { Size = size };
        var budget = new ScratchBudget(settings, 100 * Gibibyte, free * Gibibyte);
        return $"{budget.Refusal(snapshots * Gibibyte, snapshots * Gibibyte, free * Gibibyte)}";
    }
}
