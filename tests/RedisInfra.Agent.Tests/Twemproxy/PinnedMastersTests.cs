using System.Net;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;
using RedisInfra.Agent.Twemproxy;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Twemproxy;

public sealed class PinnedMastersTests
{
    private const string Shard = "shard-0";
    private const string UnknownToDns = "nowhere";

    private static readonly IPAddress s_address = IPAddress.Parse("10.0.0.7");

    private readonly SetWorld _world = new(seed: 1);
    private readonly Pod _pod;
    private readonly PinnedMasters _pins;

    public PinnedMastersTests()
    {
        _world.Recover();
        var agent = _world.Members[0].Agent!;
        _pod = new Pod(_ => null)
        {
            Time = new SimulatedTime(_world.Agenda, _world.Pump, () => true),
            Files = new MemoryFiles(_world),
            Processes = agent,
            Network = agent.Network,
            Log = agent,
        };
        _pins = new PinnedMasters(_pod);
    }

    private bool IsListed => _pod.Files.ReadRequired(PodLayout.Hosts).Split('\n')
        .Any(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is ["10.0.0.7", Shard]);

    [Fact]
    public void Pin_WhoseAddressNobodyConfirms_IsNotListed()
    {
        _pins.Begin(Shard, UnknownToDns, s_address);
        Assert.True(IsListed);

        _pins.Confirm(Shard, address: null);

        Assert.False(IsListed);
        Assert.True(_pins.NeedsAddress(Shard));
    }

    [Theory]
    [InlineData(UnknownToDns, true)]
    [InlineData("m-0", false)]
    public void Pin_AfterAMinute_OnlyStaysWhileDnsFails(string master, bool stays)
    {
        _pins.Begin(Shard, master, s_address);
        _world.Pass(61_000);

        _pins.Confirm(Shard, s_address);
        _pins.Confirm(Shard, s_address);

        Assert.Equal(stays, IsListed);
        Assert.Equal(stays, _pins.NeedsAddress(Shard));
    }

    [Fact]
    public void Pin_OfThePreviousAgent_IsRemoved()
    {
        _pins.Begin(Shard, UnknownToDns, s_address);

        _ = new PinnedMasters(_pod);

        Assert.False(IsListed);
    }
}
