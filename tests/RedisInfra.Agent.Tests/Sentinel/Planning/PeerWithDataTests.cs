using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Tests.Sentinel.Planning;

public sealed class PeerWithDataTests
{
    [Theory]
    [InlineData(MemberPhase.Running, Contents.Keys, "m1")]
    [InlineData(MemberPhase.Running, Contents.Functions, "m1")]
    [InlineData(MemberPhase.Loading, Contents.Nothing, "m1")]
    [InlineData(MemberPhase.Running, Contents.Nothing, null)]
    public void PeerWithData_IsAPeerThatMayLoseSomething(MemberPhase phase, Contents contents, string? expected)
    {
        var damaged = new MemberReport("m0", MemberPhase.Stopped, Term.None);
        var peer = new MemberReport("m1", phase, Term.None) { Contents = contents };
        var set = new SentinelObservation(["m0", "m1"], [], [damaged, peer], []);

        Assert.Equal(expected, MemberPlanner.PeerWithData(damaged, set, bytesToCut: 100));
    }

    [Theory]
    [InlineData(100, "m1")]
    [InlineData(101, null)]
    public void PeerWithData_IsNoPeerThatLacksMoreThanTheRepairCuts(long missing, string? expected)
    {
        var damaged = new MemberReport("m0", MemberPhase.Stopped, Term.None);
        var peer = damaged with { Host = "m1", Phase = MemberPhase.Running, Contents = Contents.Keys };
        var set = new SentinelObservation(["m0", "m1"], [], [damaged, peer with { MissingBytes = missing }], []);

        Assert.Equal(expected, MemberPlanner.PeerWithData(damaged, set, bytesToCut: 100));
    }
}
