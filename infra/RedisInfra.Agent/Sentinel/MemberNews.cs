using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>The part of a member's report whose changes other agents and proxies must learn at once.</summary>
internal sealed record MemberNews(
    MemberPhase Phase, Term Term, string? Upstream, bool IsLinkUp, bool HasJoined, bool IsSwitchingOver, bool IsLeaving)
{
    public static MemberNews From(MemberReport report) => new(
        report.Phase, report.Term, report.Upstream, report.IsLinkUp, report.HasJoined, report.IsSwitchingOver,
        report.IsLeaving);
}
