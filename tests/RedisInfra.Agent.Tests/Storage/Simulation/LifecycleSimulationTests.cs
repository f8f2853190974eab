using RedisInfra.Agent.Tests.Harness;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// Pools, ensembles and single servers are installed, resized, destroyed and installed again on folders that outlive
/// them. The remainder of a seed divided by 5 chooses the topology. See docs/contributing.md#simulations.
/// </summary>
public sealed class LifecycleSimulationTests(ITestOutputHelper output)
{
    private static readonly Func<LifecycleWorld, string, Deployment>
        s_pool = (world, name) => new PoolDeployment(world, name),
        s_ensemble = (world, name) => new EnsembleDeployment(world, name),
        s_single = (world, name) => new SingleDeployment(world, name);

    private static readonly Func<LifecycleWorld, string, Deployment>[] s_topologies =
        [s_pool, s_ensemble, s_pool, s_ensemble, s_single];

    /// <summary>The host of server 1 is "store-0.store.own".</summary>
    private static readonly Deception s_silenceMeansEmpty = new()
    {
        UnreachableAgent = host => new(host) { Zookeeper = new(Id: host[Deployment.Name.Length + 1] - '0' + 1) },
    };

    [Fact]
    public void Lifecycle_AFewSeeds_LosesNothingAndReturnsToOk() => Seeds.AllPass(0, 50, seed => Run(seed));

    [Fact]
    [Trait("Category", "Soak")]
    public void Lifecycle_ManySeeds_LosesNothingAndReturnsToOk() => Seeds.ManyPass(seed => Run(seed));

    [Fact]
    public void Replay_OneSeed_HasTheSameTrace() => Seeds.Replay(output, Run);

    /// <summary>Each text is a part of a line of the trace.</summary>
    [Theory]
    [Trait("Category", "Slow")]
    [InlineData(0, "RI3466", "RI3472", "RI4836", "are gone", "Copying: GiveUp", "Stopping: Move", "Switched: Move")]
    [InlineData(1, "joins", "leaves", "has data, so no new ensemble", "set-aside", "copies the files", "former number")]
    [InlineData(4)]
    public void Seeds_OfEachTopology_ReachEachEventAndOutcome(int topology, params string[] texts)
    {
        List<string> missing =
        [
            .. texts, "it was killed", "starts late", "starts over", "loses its disk", "ends without notice",
            "get foreign files", "up twin succeeds", "up twin fails", "RI4830", "RI4834", "are adopted",
            "are set aside", "another pod holds the lease",
        ];

        for (var seed = topology; seed < 5_000 && missing.Count > 0; seed += s_topologies.Length)
            Run(seed, line => missing.RemoveAll(text => line.Contains(text, StringComparison.Ordinal)));

        Assert.Empty(missing);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Simulation_WhenAJoiningShardMayImposeItsOldRing_FindsTheLoss() => Seeds.OneFailsWith(
        "skips the move",
        seed =>
        {
            // Without the guards, more goes wrong. This is the growth that moves no key and succeeds.
            var (mayHaveSkipped, hasSkipped) = (false, false);
            var world = new LifecycleWorld(seed, s_pool)
            {
                Blinded = Guards.Folders | Guards.Membership,
                Trace = Watch,
            };
            if (Record.Exception(new Story(world).Run) is SimulationFailure failure && hasSkipped)
                throw IsAboutAKey(failure) ? new SimulationFailure($"up skips the move. {failure.Message}") : failure;

            void Watch(string line)
            {
                if (line.Contains("up own with", StringComparison.Ordinal))
                    (mayHaveSkipped, hasSkipped) = (false, false);
                mayHaveSkipped |= line.Contains("the shards grow", StringComparison.Ordinal);
                hasSkipped |= mayHaveSkipped && line.EndsWith("phase None: no steps", StringComparison.Ordinal);
            }
        });

    [Fact]
    public void Growth_OntoTheFolderOfADestroyedPool_OnlyLosesKeysWithoutTheGuards()
    {
        List<SimulationFailure> failures = [];
        foreach (var seed in Enumerable.Range(1, 5))
        {
            Grow(seed, Guards.None);
            Grow(seed, Guards.Folders);
            failures.Add(Assert.Throws<SimulationFailure>(() => Grow(seed, Guards.Folders | Guards.Membership)));
        }

        // With some seeds, the simulation notices that two rings are in use before a client misses a key.
        Assert.Contains(failures, IsAboutAKey);

        static void Grow(int seed, Guards blinded)
        {
            var world = new LifecycleWorld(seed, s_pool) { Blinded = blinded, HasLatePods = false };
            var person = new Person(world);
            world.Run(StoryAsync, limitMs: 600_000);

            async Task StoryAsync()
            {
                await ServeAsync(shards: 3);
                await person.DestroyAsync(world.Own);
                world.WasDestroyed = true;
                world.FolderOf(0).Empty();
                world.FolderOf(1).Empty();
                await ServeAsync(shards: 2);
                await ServeAsync(shards: 3);
            }

            async Task ServeAsync(int shards)
            {
                person.Size = shards;
                await person.ReturnToOkAsync();
                await world.PassAsync(20_000, 21_000);
            }
        }
    }

    [Fact]
    public void Simulation_WhenLateServersCountAsEmpty_FindsTheLoss() => Seeds.OneFailsWith(
        "an acknowledged write has disappeared",
        seed => new Story(new(seed, s_ensemble) { Deception = s_silenceMeansEmpty }).Run());

    [Fact]
    public void Simulation_WhenServersDoNotAskEachOtherAfterADestroy_FindsTwoLeaders() => Seeds.OneFailsWith(
        "two leaders",
        seed => new Story(new(seed, s_ensemble) { Deception = s_silenceMeansEmpty, Blinded = Guards.Peers }).Run());

    [Fact]
    public void Simulation_WhenFoldersHaveNoOwner_FindsTheTwin() => Seeds.OneFailsWith(
        "two servers write to one folder", seed => new Story(new(seed, s_single) { Blinded = Guards.Folders }).Run());

    private static bool IsAboutAKey(SimulationFailure failure) =>
        failure.Message.Contains("has disappeared", StringComparison.Ordinal)
        || failure.Message.Contains("has returned", StringComparison.Ordinal);

    private static void Run(int seed, Action<string>? trace = null) =>
        new Story(new(seed, s_topologies[seed % s_topologies.Length]) { Trace = trace }).Run();
}
