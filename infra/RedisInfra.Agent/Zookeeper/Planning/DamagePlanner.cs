using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>Decides when the damaged files of a ZooKeeper server may be set aside or repaired.</summary>
public static class DamagePlanner
{
    /// <summary>
    /// How many sets of damaged files a volume may hold before the agent stops setting files aside. A disk that keeps
    /// damaging files would otherwise fill up with them.
    /// </summary>
    public const int MaxDamagedCopies = 3;

    private static string Guide => Docs.Link("docs/runbooks/volumes.md#zookeeper");

    /// <summary>Why a repair that the user has asked for changes nothing; null if it may be done.</summary>
    /// <param name="input">A new observation, with which the server waits.</param>
    /// <param name="damage">What is wrong with the files themselves; null if they only don't fit the ensemble.</param>
    /// <param name="pod">The server's pod.</param>
    public static string? RefuseRepair(JoinInput input, FileDamage? damage, string pod)
    {
        var decision = JoinPlanner.Next(input);
        var discard = AgentAdvice.DiscardDamagedFiles(pod);
        if (decision.IsAhead)
            return decision.Reason;
        if (damage is null || JoinPlanner.Serving(input) is not null)
            return $"the server can copy the data of the others instead, but {decision.Reason}. {discard}";
        if (JoinPlanner.Unreachable(input) is [_, ..] missing)
        {
            return "another server may have writes that the repaired files would lack, so bring all pods back first. "
                + JoinPlanner.NoAnswer(missing);
        }

        // No more servers are repaired than a majority needs. So no leader is elected without any one of them, however
        // long that server takes to start. They are repaired from the newest to the oldest, so the leader has every
        // transaction that can still be read.
        if (HasIntactMajority(input, damage))
            return "a majority of the servers has intact files, so wait until they have a leader";
        var isOnlyServer = input is { DeclaredServerCount: 1, OwnState.Id: 1 };
        var isRepairable = !damage.LacksSnapshot && (!damage.LacksServers || isOnlyServer);
        if (!isRepairable)
            return $"these files can't be repaired: see {Guide}. {discard}";

        var newer = input.Peers.Where(peer => peer.Damage is not null && peer.ReadableZxid > damage.LastZxid);
        return newer.MaxBy(peer => peer.ReadableZxid) is { } newest
            ? $"the damaged files of server {newest.Id} have later writes, so repair that server first: see {Guide}"
            : null;
    }

    /// <summary>Whether a waiting server needs no repair, because it will copy the data of the others.</summary>
    public static bool HealsByItself(JoinInput input, FileDamage? damage = null) =>
        HasIntactMajority(input, damage) && !JoinPlanner.Next(input).IsAhead && FindDiskObstacle(input) is null;

    /// <summary>Why a member of the serving ensemble keeps its damaged files; null if it may set them aside.</summary>
    internal static string? FindObstacle(JoinInput input, string serving)
    {
        if (!HasQuorumWithoutThisServer(input, serving))
            return "it waits until a majority of the servers has confirmed that it follows one leader";
        return FindDiskObstacle(input);
    }

    private static string? FindDiskObstacle(JoinInput input)
    {
        if (input.DamagedCopies >= MaxDamagedCopies)
            return $"it has already set damaged files aside {input.DamagedCopies} times, so its disk may be faulty";
        return input.HasRoomForCopy ? null : "its volumes have no room for another copy of the data";
    }

    private static bool HasIntactMajority(JoinInput input, FileDamage? damage)
    {
        // A repair that loses nothing needn't wait for a server that keeps failing to load its files.
        var isLossless = damage is { LosesWrites: false };
        var intact = input.Peers.Where(peer => !(isLossless && peer.FailedToLoad))
            .Count(peer => peer is { HasData: true, Damage: null } && JoinPlanner.Votes(peer));
        var voters = input.Peers.Append(input.OwnState).Max(server => JoinPlanner.Voters(server).Count);
        return intact > voters / 2;
    }

    /// <summary>
    /// Whether a majority of the voters serves in the leader's epoch, and has accepted no newer epoch. This server had
    /// stopped before they were asked, so no newer leader can have got a write from it: that leader would have needed
    /// one of these voters. The leader therefore has every write that was acknowledged. The word of a leader alone
    /// isn't enough, because a leader that was replaced only notices that after some seconds.
    /// </summary>
    private static bool HasQuorumWithoutThisServer(JoinInput input, string serving)
    {
        if (JoinPlanner.LeaderEpoch(input) is not { } epoch)
            return false;

        var voters = JoinPlanner.Voters(serving);
        var servingIds = input.Configurations
            .Where(answer => JoinPlanner.VersionOf(answer) == JoinPlanner.VersionOf(serving))
            .Where(answer => JoinPlanner.Voters(answer).SetEquals(voters))
            .SelectMany(answer => JoinPlanner.Lines(answer, "serverId=")).ToHashSet();
        var supporters = input.Peers
            .Where(peer => peer is { HasData: true, Damage: null })
            .Where(peer => peer.Epoch == epoch && peer.AcceptedEpoch <= epoch)
            .Select(peer => peer.Id)
            .Where(id => id != input.OwnState.Id && servingIds.Contains($"serverId={id}"));
        return supporters.Intersect(voters).Count() > voters.Count / 2;
    }
}
