namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>Things change between the data check and the deletion of a pod.</summary>
public sealed partial class RolloutTests
{
    [Fact]
    public async Task Update_PodIsReplacedWhileItIsAsked_KeepsTheNewPod()
    {
        var answers = 0;
        _pods.Exec = (pod, _) =>
        {
            // The first answer is for the order of the restarts, the second for the deletion.
            if (pod == "cache-0-0" && ++answers == 2)
                PutPod(pod, "new");
            return (0, $"aof_enabled:1\naof_last_write_status:ok\n{Answer(pod)}");
        };

        await UpdateAsync();

        Assert.Equal(["cache-0-1", "cache-1-1", "cache-1-0"], _restarted);
    }
}
