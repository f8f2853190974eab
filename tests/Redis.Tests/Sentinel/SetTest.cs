using Redis.Tests.Harness;

namespace Redis.Tests.Sentinel;

/// <summary>A test with the pods of a Sentinel set.</summary>
public abstract class SetTest : IAsyncLifetime
{
    private const string Keys = "1000";

    private protected SetServers Set { get; set; } = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Set.DisposeAsync();

    /// <summary>Forms the set, and writes keys that both replicas confirm.</summary>
    /// <returns>The master.</returns>
    private protected async Task<LocalPod> FillAsync()
    {
        var master = await Set.FormAsync();
        Assert.Equal(Keys, await Set.AskAsync(
            master, "EVAL", $"for i=1,{Keys} do redis.call('SET','key:'..i,i) end return {Keys}", "0"));
        await AllHaveAllAsync();
        return master;
    }

    private protected async Task AllHaveAllAsync()
    {
        const string Count = $"local n=0 for i=1,{Keys} do n=n+redis.call('EXISTS','key:'..i) end return n";
        foreach (var member in Set.Members)
            await Set.UntilAsync(async () => await Set.AskAsync(member, "EVAL_RO", Count, "0") == Keys);
    }

    /// <summary>Waits for another master than this one.</summary>
    private protected async Task<LocalPod> SuccessorAsync(LocalPod old)
    {
        LocalPod? next = null;
        await Set.UntilAsync(async () =>
        {
            foreach (var member in Set.Members.Where(member => member != old))
                next ??= (await Set.AskAsync(member, "ROLE")).StartsWith("master") ? member : null;
            return next is not null;
        });
        return next!;
    }
}
