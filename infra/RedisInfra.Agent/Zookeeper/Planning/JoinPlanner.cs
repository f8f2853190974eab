using System.Globalization;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>
/// Decides how a ZooKeeper server starts. If an ensemble serves, that ensemble says who votes, whatever the server's
/// own files say. Server 1 starts a new ensemble only when every declared server has said that it is empty.
/// </summary>
public static class JoinPlanner
{
    private static string Guide => Docs.Link("docs/runbooks/volumes.md#servers-with-old-files");
    private const string ServerPrefix = "server.";

    public static JoinDecision Next(JoinInput input)
    {
        var serving = Serving(input);
        var decision = serving is null ? PlanWithoutLeader(input) : Join(input, serving);
        var acceptsTls = input.Configurations.All(
            answer => Lines(answer, "secureClientPort=") is [not "secureClientPort=-1"]);
        return decision with { MayUseTls = acceptsTls };
    }

    /// <summary>The newest answer to <c>conf</c> with a list of servers. Only a server with a leader has one.</summary>
    internal static string? Serving(JoinInput input) =>
        input.Configurations.Where(answer => Ids(answer).Count > 0).MaxBy(VersionOf);

    private static JoinDecision Join(JoinInput input, string serving)
    {
        var saved = input.OwnState;
        var isAhead = saved.HasData && (saved.Version > VersionOf(serving) || saved.Epoch > LeaderEpoch(input));
        if (isAhead)
            return Ahead();

        var members = Ids(serving);
        var list = string.Concat(Lines(serving, ServerPrefix).Select(line => $"{line}\n"));
        if (!members.Contains(saved.Id))
        {
            if (saved.Id > input.DeclaredServerCount)
                return Wait($"server {saved.Id} isn't declared, so it doesn't join the ensemble");

            // A leader only compares zxids, so it could mistake the data of another ensemble for a part of its own
            // data.
            return Start("it joins the running ensemble, and copies its data") with
            {
                Servers = list + LineOf(input, "observer"),
                SetsDataAside = saved.HasData || saved.Damage is not null,
                Damage = saved.Damage,
            };
        }

        if ((saved.Damage ?? FindRefusalOfLeader(input)) is { } damage)
        {
            if (DamagePlanner.FindObstacle(input, serving) is { } obstacle)
                return WaitWithDamage(damage, obstacle);
            return Start($"{damage}, but the other servers have a leader, so it copies their data") with
            {
                Servers = list,
                SetsDataAside = true,
                Damage = damage,
            };
        }

        if (members.SetEquals(Ids(saved.Servers)))
            return Start("its volume has the list of servers");
        return Start("it returns to the running ensemble, and copies its list of servers") with { Servers = list };
    }

    /// <summary>A server never follows a leader whose epoch is lower than the epoch that it has accepted.</summary>
    private static string? FindRefusalOfLeader(JoinInput input)
    {
        var accepted = input.OwnState.AcceptedEpoch;
        var epoch = LeaderEpoch(input);
        return accepted > epoch ? $"acceptedEpoch is {accepted}, which is more than the leader's epoch, {epoch}" : null;
    }

    private static JoinDecision PlanWithoutLeader(JoinInput input)
    {
        var saved = input.OwnState;
        // A server with newer files would win the election that the other servers are holding.
        if (input.WasAhead)
            return Ahead();
        if (saved.Damage is { } damage)
            return WaitWithDamage(damage, "no other server has a leader, so its files may still be needed");
        if (!saved.HasData)
            return PlanEmptyServer(input);

        var isFormed = input.FormedSize > 0;
        var isJoining = isFormed && saved.Id > input.FormedSize;
        if (isJoining || !Ids(saved.Servers).Contains(saved.Id))
            return Wait($"server {saved.Id} has no vote yet: it waits for the other servers to elect a leader");
        if (isFormed && Voters(saved).IsSupersetOf(Enumerable.Range(1, input.FormedSize)))
            return Start("its volume has the list of servers");
        return PlanWithUnconfirmedList(input);
    }

    private static JoinDecision PlanEmptyServer(JoinInput input)
    {
        if (input.OwnState.Id != 1 || input.FormedSize > 0)
            return Wait($"server {input.OwnState.Id} has no data: it waits for the other servers");
        if (input.Peers.FirstOrDefault(peer => peer.HasData) is { } holder)
            return Wait($"server {holder.Id} has data, so no new ensemble is started. If it stays so, see {Guide}");
        if (Unreachable(input) is [_, ..] missing)
            return Wait($"a new ensemble only starts when all servers are known to be empty. {NoAnswer(missing)}");
        return Start("all servers are empty, so it starts a new ensemble") with
        {
            Servers = LineOf(input, "participant"),
            VotesEmpty = true,
        };
    }

    /// <summary>
    /// Decides for a server whose list of servers may be older or newer than the lists of the others, as after a
    /// destroy. Two lists can each have a majority of their own, so all lists are compared first.
    /// </summary>
    private static JoinDecision PlanWithUnconfirmedList(JoinInput input)
    {
        var saved = input.OwnState;
        if (Unreachable(input) is [_, ..] missing)
            return Wait($"it compares its files with the files of all other servers first. {NoAnswer(missing)}");

        var voters = input.Peers.Append(saved).Where(server => server.HasData && Votes(server)).ToList();
        foreach (var older in voters.OrderBy(server => server.Id))
        {
            if (voters.Find(server => Contradicts(server, older)) is { } newer)
                return Wait($"servers {older.Id} and {newer.Id} have the files of different ensembles: see {Guide}");
        }

        var hasLeft = voters.Exists(other => other.Version >= saved.Version && !Voters(other).Contains(saved.Id));
        return hasLeft
            ? Wait($"server {saved.Id} has left the ensemble: it waits for the other servers to elect a leader")
            : Start("its volume has the list of servers");
    }

    /// <summary>
    /// Whether two servers have the files of different ensembles: the newer configuration has several voters that the
    /// older configuration lacks, including the newer server itself. Voters only change while all of them are up, so a
    /// voter of the same ensemble misses at most one change.
    /// </summary>
    private static bool Contradicts(SavedState newer, SavedState older) =>
        newer.Version > older.Version && !Voters(older).Contains(newer.Id)
        && Voters(newer).Except(Voters(older)).Count() > 1;

    internal static List<int> Unreachable(JoinInput input) =>
        [.. Enumerable.Range(1, input.DeclaredServerCount).Except(
            input.Peers.Append(input.OwnState).Select(server => server.Id))];

    internal static string NoAnswer(List<int> ids) => $"No answer from the agent of server {string.Join(", ", ids)}";

    private static JoinDecision Ahead()
    {
        var reason = $"its files are newer than the running ensemble's files, and would replace them: see {Guide}";
        // An epoch that is too high looks the same as files that really are newer, so only a person can decide.
        const string Damage = "their epoch or their list of servers is too new, unless they really have newer data";
        return Wait(reason) with { IsAhead = true, Damage = Damage };
    }

    private static JoinDecision WaitWithDamage(string damage, string obstacle) =>
        Wait(obstacle) with { Damage = damage };

    private static JoinDecision Start(string reason) => new(Starts: true, reason);

    private static JoinDecision Wait(string reason) => new(Starts: false, reason);

    internal static bool Votes(SavedState server) => Voters(server).Contains(server.Id);

    internal static HashSet<int> Voters(SavedState server) => Voters(server.Servers);

    internal static HashSet<int> Voters(string list) =>
        [.. Parse(list).Where(listed => listed.Votes).Select(listed => listed.Id)];

    private static HashSet<int> Ids(string list) => [.. Parse(list).Select(listed => listed.Id)];

    private static IEnumerable<ZookeeperServer> Parse(string list) =>
        list.Split('\n').Select(ZookeeperServer.Read).OfType<ZookeeperServer>();

    private static string LineOf(JoinInput input, string role) =>
        $"{ServerPrefix}{input.OwnState.Id}={input.Host}:{ZookeeperServer.PeerPort}:{ZookeeperServer.ElectionPort}"
        + $":{role};0.0.0.0:{ZookeeperServer.ClientPort}\n";

    /// <summary>
    /// The epoch of the leader; null if no leader has answered. Followers aren't used, because they show the previous
    /// epoch until the next write.
    /// </summary>
    internal static long? LeaderEpoch(JoinInput input) => input.Statuses
        .Where(status => Lines(status, "Mode: leader").Length > 0)
        .Max(status => HexNumber(status, "Zxid: 0x") is { } zxid ? Zxid.EpochOf(zxid) : (long?)null);

    internal static long VersionOf(string answer) => HexNumber(answer, "version=") ?? 0;

    private static long? HexNumber(string text, string start) => Lines(text, start) is [var line]
        ? long.Parse(line[start.Length..], NumberStyles.HexNumber, CultureInfo.InvariantCulture)
        : null;

    internal static string[] Lines(string text, string start) =>
        Array.FindAll(text.Split('\n'), line => line.StartsWith(start, StringComparison.Ordinal));
}
