using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Tests.Sentinel.Planning;

public sealed class StaleLinkTests
{
    private static readonly Term s_term = new(1, "m0", "a");

    private static readonly MemberReport s_stale = new("m1", MemberPhase.Running, s_term)
    {
        Upstream = "m0",
        IsLinkStale = true,
        HasJoined = true,
        Contents = Contents.Keys,
    };

    [Theory]
    [InlineData(true, MemberStep.Wait)]
    [InlineData(false, MemberStep.Campaign)]
    public void Election_TheMastersAgentAnswers_WaitsForASlowCommand(bool doesAgentAnswer, MemberStep step)
    {
        List<MemberReport> members = [s_stale, s_stale with { Host = "m2" }];
        if (doesAgentAnswer)
            members.Add(new("m0", MemberPhase.Unreachable, s_term) { IsMaster = true });
        var set = new SentinelObservation(["m0", "m1", "m2"], ["s0", "s1", "s2"], members, [])
        {
            Contacts = ["s0", "s1"],
        };
        var input = new MemberInput(s_stale, set, 6379, MemberDecision.Hold(""), TimeSpan.Zero, default);

        var later = input with { Last = MemberPlanner.Next(input), Since = TimeSpan.FromSeconds(40) };

        Assert.Equal(step, MemberPlanner.Next(later).Step);
    }

    [Theory]
    [InlineData(true, Contents.Keys, ProxyRequest.Stale)]
    [InlineData(true, Contents.Nothing, ProxyRequest.Unfit)]
    [InlineData(false, Contents.Keys, ProxyRequest.Unfit)]
    public void ProxyCheck_WithoutALink_OffersOnlyTheDataOfTheSet(bool hasJoined, Contents contents, int answer) =>
        Assert.Equal(
            answer,
            new ProxyRequest(false, "m1", 1).AnswerOf(s_stale with { HasJoined = hasJoined, Contents = contents }));
}
