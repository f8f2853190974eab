using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Shared;

public sealed class PlanFileTests : IDisposable
{
    private const string Key = "prod/cache master";
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-plans-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task FindShown_DefaultPath_OnlyFindsThePreviewOfTheSameEngine()
    {
        await OfEngine(Environment.ProcessId).BindAsync(TopologyBags.Drain, Key, "shown", default);

        Assert.Null(await FindAsync(OfEngine(Environment.ProcessId + 1)));
        Assert.Equal("shown", await FindAsync(OfEngine(Environment.ProcessId)));
    }

    [Fact]
    public async Task FindShown_FileOfAnEarlierEngineWithTheSameId_FindsNothing()
    {
        var earlier = OfEngine(Environment.ProcessId);
        await earlier.BindAsync(TopologyBags.Drain, Key, "stale", default);
        using var engine = System.Diagnostics.Process.GetCurrentProcess();
        File.SetLastWriteTime(earlier.SaveTo!, engine.StartTime.AddSeconds(-2));

        Assert.Null(await FindAsync(OfEngine(Environment.ProcessId)));
    }

    [Fact]
    public async Task Bind_FollowedFileHasAnotherPlan_TheUpdateGetsThatPlan()
    {
        var reviewed = new PlanFile(Path.Combine(_folder, "reviewed.json"));
        await reviewed.BindAsync(TopologyBags.Drain, Key, "reviewed", default);
        var file = OfEngine(Environment.ProcessId) with { Followed = reviewed.SaveTo };

        await file.BindAsync(TopologyBags.Drain, Key, "newer", default);

        Assert.Equal("reviewed", await FindAsync(file));
    }

    [Fact]
    public void DefaultPath_Always_IsNamedAfterAnotherProcess() =>
        Assert.Matches($@"-(?!{Environment.ProcessId}\.)[1-9]\d*\.json$", DefaultPlanPath.Prepare());

    [Fact]
    public async Task FindShown_SameNamespaceAndNameInAnotherRegion_FindsItsOwnPlan()
    {
        var file = OfEngine(Environment.ProcessId);
        await file.BindAsync(TopologyBags.Drain, Key, "own", default);
        await file.BindAsync(new($"{TopologyBags.Drain}".Replace("::cache", "::west-cache")), Key, "other", default);

        Assert.Equal("own", await file.FindShownAsync(TopologyBags.Topology, Key, default));
    }

    private static Task<string?> FindAsync(PlanFile file) => file.FindShownAsync(TopologyBags.Drain, Key, default);

    private PlanFile OfEngine(int id) => new(DefaultPlanPath.Prepare(_folder, id));
}
