using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Status;

/// <summary>Asks every server of an ensemble for its role and for the servers that vote.</summary>
internal static class EnsembleStatusReader
{
    /// <summary>The limit for each connection and request: a server that works answers at once.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    /// <summary>The lower half of a zxid counts the changes since the last election.</summary>
    private const int CounterBits = 32;

    public static async Task<EnsembleStatus> ReadAsync(
        DeployedTopology<EnsembleSpec> ensemble, CancellationToken cancellationToken)
    {
        var spec = ensemble.Spec;
        var place = ensemble.Pods;
        await using var client = await place.ConnectAsync(cancellationToken);
        // Reading needs no password.
        var access = new EnsembleAccess(new PodConnector(client, place.Namespace), "", s_timeout, TimeProvider.System);
        var view = await new EnsembleResizer(access, spec.Where).LookAsync(spec.Servers, cancellationToken);
        var answers = await Task.WhenAll(ServersOf(spec, view.Configuration).Select(async server => (
            server.Id,
            Answer: await access.AskAsync(server, "srvr", cancellationToken)
                + await access.AskAsync(server, "mntr", cancellationToken))));
        return BuildStatus(spec, view.Configuration, answers.ToDictionary(one => one.Id, one => one.Answer));
    }

    /// <summary>The status from the servers' answers.</summary>
    /// <param name="spec">The declared ensemble.</param>
    /// <param name="now">The ensemble's configuration; null when no server reports it.</param>
    /// <param name="answers">Each server's answers to srvr and to mntr, by its number.</param>
    public static EnsembleStatus BuildStatus(
        EnsembleSpec spec, ZookeeperConfiguration? now, IReadOnlyDictionary<int, string> answers)
    {
        var servers = ServersOf(spec, now);
        var leader = servers.FirstOrDefault(one => FourLetterWord.RoleOf(answers[one.Id]) == ZookeeperRole.Leader);
        var newest = leader is null ? null : Zxid(answers[leader.Id]);
        ImmutableArray<EnsembleServerRow> rows =
        [
            .. servers.Select(server => Row(
                server, now?.Voters.Any(voter => voter.Id == server.Id), answers[server.Id], newest)),
        ];
        ImmutableArray<string> findings = [.. Findings(spec, now)];
        return new EnsembleStatus(
            spec.Name, findings.IsEmpty && rows.All(row => row.State == "ok"), now?.Voters.Count(),
            now?.Version.ToString("x", CultureInfo.InvariantCulture), rows, findings);
    }

    private static List<ZookeeperServer> ServersOf(EnsembleSpec spec, ZookeeperConfiguration? now) =>
        [.. spec.Servers.Concat(now?.Servers ?? []).DistinctBy(server => server.Id)];

    private static EnsembleServerRow Row(ZookeeperServer server, bool? votes, string answer, long? newest)
    {
        var role = FourLetterWord.RoleOf(answer);
        var state = answer.Length == 0 ? "doesn't answer"
            : role == ZookeeperRole.None ? "has no leader, so it doesn't serve"
            : votes is false ? "has no vote" : "ok";
        return new EnsembleServerRow(
            server.Pod, role == ZookeeperRole.None ? "" : role.ToString().ToLowerInvariant(), votes,
            Lag(newest, Zxid(answer)), Number(answer, "Outstanding: "), Number(answer, "Node count: "),
            Number(answer, "zk_approximate_data_size"),
            (FourLetterWord.Find(answer, "Zookeeper version: ") ?? "").Split('-', ',')[0], state);
    }

    private static IEnumerable<string> Findings(EnsembleSpec spec, ZookeeperConfiguration? now)
    {
        if (now is null)
        {
            yield return $"no server of {spec.Name} reports who votes";
            yield break;
        }

        var steps = ZookeeperPlanner.Steps(now, spec.Servers);
        if (!steps.IsEmpty)
            yield return $"{spec.Name} differs from the stack's state until {string.Join(", ", steps)}. Run up again";
    }

    /// <summary>
    /// The changes that a server is behind the leader. Changes before the last election don't count: a follower shows
    /// its last one until the next change.
    /// </summary>
    private static long? Lag(long? newest, long? own)
    {
        if (newest is not { } leader || own is not { } server)
            return null;
        var begin = leader >> CounterBits << CounterBits;
        return Math.Max(0, leader - Math.Max(begin, server));
    }

    private static long? Zxid(string answer) => FourLetterWord.Find(answer, "Zxid: 0x") is { } text
        && long.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var zxid)
            ? zxid : null;

    private static long? Number(string answer, string name) =>
        long.TryParse(FourLetterWord.Find(answer, name), CultureInfo.InvariantCulture, out var number)
            ? number : null;
}
