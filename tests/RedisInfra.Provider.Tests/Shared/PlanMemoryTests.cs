using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Shared;

public sealed class PlanMemoryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-plans-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Take_PreviewsOfSeveralRuns_BindOnlyTheirOwnRun()
    {
        MemoryOf("up").Keep("drain", "prod/cache", "shown");
        MemoryOf("preview").Keep("drain", "prod/cache", "other");

        Assert.Null(MemoryOf("later-up").Take("drain", "prod/cache"));
        Assert.Equal("shown", MemoryOf("up").Take("drain", "prod/cache"));
    }

    [Fact]
    public void WasShown_PreviewOfAnotherProcess_IsFalse()
    {
        var memory = MemoryOf("up");
        memory.Keep("drain", "prod/cache", "shown");

        Assert.True(memory.WasShown("drain", "prod/cache"));
        Assert.False(MemoryOf("up").WasShown("drain", "prod/cache"));
    }

    private PlanMemory MemoryOf(string run) => new(TimeProvider.System, _folder) { Run = run };
}
