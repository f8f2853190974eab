using Redis.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;

namespace Redis.Tests.Sentinel;

/// <summary>A master can't tell pods that have ended from pods that are cut off, so these tests end pods.</summary>
public sealed class MasterFenceTests : SetTest
{
    [Fact]
    public async Task Master_WithoutAReplicaAndMostSentinels_IsFencedUntilTheyReturn_WhateverIsReloaded()
    {
        var master = await FillAsync();
        var replica = Set.Members.First(member => member != master);
        await Set.KillAsync(replica);
        await Set.KillAsync(Set.Sentinels[0]);
        await Set.KillAsync(Set.Sentinels[1]);

        await master.UntilLoggedAsync("no majority of the Sentinels", Set.Deadline);
        await AssertRefusesWritesAsync(master);
        var health = (await master.CallAsync(new AgentCall.CheckHealth(), Set.Deadline)).Health!;
        Assert.Contains(replica.Address, health.Fence);

        var revision = master.Mount(settings: $"{WriteFence.ReplicasSetting} 1\n");
        Assert.Equal(AgentOutcome.Done, (await master.CallAsync(new AgentCall.Reload(revision), Set.Deadline)).Outcome);
        await AssertRefusesWritesAsync(master);

        await Set.StartAsync(Set.Sentinels[0]);
        await Set.UntilAsync(async () => await Set.AskAsync(master, "SET", "after", "1") == "OK");
        Assert.EndsWith("\n1", await Set.AskAsync(master, "CONFIG", "GET", WriteFence.ReplicasSetting));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task SingleSurvivor_AfterIgnoreLost_TakesWritesAndStaysTheMaster(bool wasMaster)
    {
        var master = await FillAsync();
        var survivor = wasMaster ? master : Set.Members.First(member => member != master);
        var lost = Set.All.Except([survivor, Set.Sentinels[0]]).ToList();
        var call = new AgentCall.IgnoreLost([.. lost.Select(pod => pod.Address)]);
        Assert.Equal(AgentOutcome.Refused, (await survivor.CallAsync(call, Set.Deadline)).Outcome);

        // The master ends last, so that no Sentinel and no agent replaces it.
        foreach (var pod in lost.OrderBy(pod => pod == master))
            await Set.KillAsync(pod);
        await survivor.UntilLoggedAsync(wasMaster ? "no majority of the Sentinels" : "--lost", Set.Deadline);
        Assert.Equal(AgentOutcome.Done, (await survivor.CallAsync(call, Set.Deadline)).Outcome);
        await Set.UntilAsync(async () => await Set.AskAsync(survivor, "SET", "after", "1") == "OK");

        await Task.WhenAll(lost.Select(pod => Set.StartAsync(pod)));
        Assert.Equal(survivor, await Set.FormedAsync());
        await AllHaveAllAsync();
        Assert.Equal("1", await Set.AskAsync(survivor, "GET", "after"));
    }

    private async Task AssertRefusesWritesAsync(LocalPod master) =>
        Assert.StartsWith("NOREPLICAS", await Set.AskAsync(master, "SET", "fenced", "1"));
}
