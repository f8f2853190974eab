using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>States from which the advice of <c>up</c> and <c>status</c> once led nowhere.</summary>
public sealed class WayBackTests
{
    private const int LimitMs = 600_000;

    [Fact]
    public void Up_AfterAShardHasLostItsDisk_RestoresItsRecordOfTheRing() => Run(Pool(1), 2, async (world, person) =>
    {
        await person.ReturnToOkAsync();
        var shard = world.Own.Members[1];
        shard.End();
        world.Oracle.AllowLoss(shard.SavedKeys!.Keys);
        shard.Folder.Empty();
    });

    /// <summary>The seed is the number of requests after which the scale-in is killed.</summary>
    [Fact]
    public void Up_AfterAKilledScaleInAndADestroy_AsksForTheShardThatWasLeaving()
    {
        for (var steps = 20; steps < 100; steps += 8)
        {
            Run(Pool(steps), 2, async (world, person) =>
            {
                await person.ReturnToOkAsync();
                person.Size = 1;
                await person.UpAsync(world.Seed);
                await person.DestroyAsync(world.Own);
            });
        }
    }

    [Fact]
    public void Up_WithThreeServersOnTheFoldersOfFive_RemovesTwoVotes() => Run(Ensemble(), 5, async (world, person) =>
    {
        await person.ReturnToOkAsync();
        await person.DestroyAsync(world.Own);
        person.Size = 3;
        Assert.True(await person.UpAsync(steps: null));
    });

    [Fact]
    public void Up_WithFewerServersBeforeAnyPodExists_AdvisesToRollBack() => Run(Ensemble(), 5, async (_, person) =>
    {
        await person.UpAsync(steps: 2);
        person.Size = 3;
    });

    [Fact]
    public void Up_WithOneServerOnTheFoldersOfThree_CreatesNoPod() => Run(Ensemble(), 3, async (world, person) =>
    {
        await person.ReturnToOkAsync();
        await person.DestroyAsync(world.Own);
        person.Size = 1;
        Assert.False(await person.UpAsync(steps: null));
        Assert.DoesNotContain(world.Own.Members, member => member.IsDeclared);
    });

    [Fact]
    public void Up_WithMoreShardsWhileOneWaitsForACode_AdvisesTheOldRing() => Run(Pool(1), 2, async (world, person) =>
    {
        await person.ReturnToOkAsync();
        var shard = world.Own.Members[1];
        shard.End();
        world.Oracle.AllowLoss(shard.SavedKeys!.Keys);
        shard.Folder.Empty();
        shard.WriteForeignFiles(MemberPod.NoKeys);
        await world.PassAsync(20_000, 21_000);
        person.Size = 3;
        await person.ReturnToOkAsync();
        Assert.Equal(2, person.Size);
    });

    [Theory]
    [InlineData(2, 3)]
    [InlineData(3, 2)]
    public void Up_WithTheFormerRingAfterAWrongOneOnShardsWithoutRecords_FindsAllKeys(int former, int wrong) =>
        Run(Pool(1), former, async (world, person) =>
        {
            await person.ReturnToOkAsync();
            await world.PassAsync(20_000, 21_000);
            foreach (var shard in world.Own.Members.Take(former).Cast<RedisMember>())
                shard.Execute(RedisStream.Decode(ServerMarker.Fence.Delete.Encoded).Single());
            await person.DestroyAsync(world.Own);
            person.Size = wrong;
            Assert.False(await person.UpAsync(steps: null));
            person.Size = former;
            Assert.True(await person.UpAsync(steps: null));
        });

    private static LifecycleWorld Pool(int seed) => new(seed, (world, name) => new PoolDeployment(world, name));

    private static LifecycleWorld Ensemble() => new(1, (world, name) => new EnsembleDeployment(world, name));

    private static void Run(LifecycleWorld world, int size, Func<LifecycleWorld, Person, Task> mishap)
    {
        world.HasLatePods = false;
        var person = new Person(world) { Size = size };
        world.Run(StoryAsync, LimitMs);

        async Task StoryAsync()
        {
            await mishap(world, person);
            await person.ReturnToOkAsync();
        }
    }
}
