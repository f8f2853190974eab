using System.Globalization;

namespace RedisInfra.Contract.Sentinel;

/// <summary>
/// A health check that HAProxy sends to the agent of a member: <c>/master/HOST/TERM</c> or <c>/replica/HOST/TERM</c>.
/// The agent delays its answer until something changes (long polling), so proxies follow a new master at once although
/// they ask seldom.
/// </summary>
/// <param name="IsForMaster">Whether the proxy asks for a master of a later term, and not for a replica.</param>
/// <param name="Host">The member that the proxy means. Its address may belong to another pod by now.</param>
/// <param name="KnownTerm">The number of the term whose master the proxy uses; 0 if the proxy knows no master.</param>
public sealed record ProxyRequest(bool IsForMaster, string Host, long KnownTerm)
{
    /// <summary>The first part of the path.</summary>
    public const string Master = "master";
    public const string Replica = "replica";

    /// <summary>The status codes of the answer. With Unfit, a replica mustn't get new readers.</summary>
    public const int Yes = 200;
    public const int Unfit = 202;
    public const int No = 503;

    /// <summary>The replica has the set's data, but no link. It only gets new readers if no master answers.</summary>
    public const int Stale = 203;

    /// <summary>The member is the master that the proxy already uses, and its server answers.</summary>
    public const int StillMaster = 208;

    /// <summary>The header of the answer with the number of the member's term.</summary>
    public const string TermHeader = "term";

    /// <summary>The longest time that an answer is held back.</summary>
    public static readonly TimeSpan Hold = TimeSpan.FromSeconds(2);

    /// <summary>Parses the path of a request; null if it isn't the path of such a check.</summary>
    public static ProxyRequest? Parse(string path)
    {
        if (path.Split('/') is not ["", Master or Replica, var host, var term] parts)
            return null;

        var isNumber = long.TryParse(term, NumberStyles.None, CultureInfo.InvariantCulture, out var knownTerm);
        return isNumber ? new(IsForMaster: parts[1] == Master, host, knownTerm) : null;
    }

    /// <summary>The status code of the answer.</summary>
    public int AnswerOf(MemberReport member)
    {
        if (member.Host != Host || member.Phase == MemberPhase.Unreachable)
            return No;

        // With this answer, the proxy forgets its master, and holds new connections until it knows the next master.
        if (member.IsSwitchingOver)
            return IsForMaster ? No : Unfit;

        var isRunningMaster = member is { Phase: MemberPhase.Running, IsMaster: true };
        if (IsForMaster)
        {
            if (!isRunningMaster || member.Term.Master != Host || member.Term.Number < KnownTerm)
                return No;
            return member.Term.Number > KnownTerm ? Yes : StillMaster;
        }

        if (isRunningMaster)
            return No;

        if (member is not { Phase: MemberPhase.Running, HasJoined: true, IsLeaving: false })
            return Unfit;
        if (member.IsLinkUp)
            return Yes;

        // A full sync that was interrupted has emptied the replica.
        return member.Contents == Contents.Nothing ? Unfit : Stale;
    }

    /// <summary>Whether the proxy needs the answer at once.</summary>
    public bool IsUrgent(MemberReport member) =>
        KnownTerm == 0 || member.IsSwitchingOver || (IsForMaster && AnswerOf(member) == Yes);
}
