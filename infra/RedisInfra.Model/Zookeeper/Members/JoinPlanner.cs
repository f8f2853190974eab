using System.Globalization;

namespace RedisInfra.Model.Zookeeper.Members;

/// <summary>
/// Decides how a ZooKeeper server starts. One that isn't in its own list of servers joins the others without a vote;
/// the provider gives it one when it has the data. Only server 1 starts a new ensemble, and only once.
/// </summary>
public static class JoinPlanner
{
    /// <summary>The ports of a server: for clients, for followers, and for elections.</summary>
    public const int ClientPort = 2181, PeerPort = 2888, ElectionPort = 3888;

    /// <summary>The time in which other servers answer if they run.</summary>
    private static readonly TimeSpan s_othersWithin = TimeSpan.FromSeconds(3);

    /// <summary>The decision.</summary>
    public static JoinDecision Next(JoinTurn turn)
    {
        var isFounder = turn is { Id: 1, IsFounded: false };
        var start = new JoinDecision(true, "its volume has the list of servers")
        {
            VotesEmpty = isFounder && !turn.HasData,
            MayUseTls = turn.Answers.All(answer => Lines(answer, "secureClientPort=") is [not "secureClientPort=-1"]),
        };
        if (Lines(turn.Servers, $"server.{turn.Id}=") is [_, ..])
            return start;

        // Only a server that has a leader lists the others.
        if (turn.Answers.Where(answer => Lines(answer, "server.") is [_, ..]).MaxBy(VersionOf) is { } newest)
        {
            var known = Lines(newest, "server.");
            return start with
            {
                Reason = "it joins the running ensemble, and copies its data",
                Servers = string.Concat(known.Select(line => $"{line}\n"))
                    + (Lines(newest, $"server.{turn.Id}=") is [] ? LineOf(turn, "observer") : ""),
                VotesEmpty = false,
            };
        }

        return isFounder && turn.Answers is [] && turn.Waited >= s_othersWithin
            ? start with { Reason = "it starts a new ensemble", Servers = LineOf(turn, "participant") }
            : new(false, $"server {turn.Id} has no configuration: it waits for the other servers");
    }

    private static string LineOf(JoinTurn turn, string role) =>
        $"server.{turn.Id}={turn.Host}:{PeerPort}:{ElectionPort}:{role};0.0.0.0:{ClientPort}\n";

    private static long VersionOf(string answer) => Lines(answer, "version=") is [var line]
        ? long.Parse(line["version=".Length..], NumberStyles.HexNumber, CultureInfo.InvariantCulture) : 0;

    private static string[] Lines(string text, string start) =>
        Array.FindAll(text.Split('\n'), line => line.StartsWith(start, StringComparison.Ordinal));
}
