using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>What an agent asks of its volume while its server takes writes, and nothing else happens.</summary>
public sealed class VolumeCallTests
{
    [Theory]
    [InlineData(Persistence.Aof, 60)]
    [InlineData(Persistence.Aof, 600)]
    [InlineData(Persistence.Snapshots, 60)]
    internal void Agent_NothingHappens_MakesLessThanOneCallASecond(Persistence persistence, int seconds)
    {
        var world = new ServerWorld(seed: 0);
        var server = world.Server;
        var assignment = new FolderAssignment(new("cluster", "", "cache"), "installation");
        server.Files.Put($"{PodLayout.AssignmentFolder}/{PodLayout.Assignment}", Document.Write(assignment));
        server.HasOwnedFolder = true;
        server.Replace(downFor: 0, losesVolume: true);
        server.Declare(persistence);
        world.Pass(20_000);
        Assert.True(server.Serves);
        var calls = server.Files.VolumeCalls;
        calls.Clear();

        world.Pass(1000 * seconds);

        Assert.InRange(calls["Move"], (seconds / 2) - 1, (seconds / 2) + 1);
        Assert.True(calls.Values.Sum() <= seconds, string.Join(", ", calls));
    }
}
