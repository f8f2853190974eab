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
        var location = ensemble.Pods;
        await using var client = await location.ConnectAsync(cancellationToken);
        // Reading needs no password.
        var access = new EnsembleAccess(
            new PodConnector(client, location.Namespace), "", s_timeout, TimeProvider.System);
        var view = await new EnsembleResizer(access, spec.Where).LookAsync(spec.Servers, cancellationToken);
        var answers = await Task.WhenAll(ServersOf(spec, view.Configuration).Select(async server => (
            server.Id,
            Answer: await access.AskAsync(server, "srvr", cancellationToken)
                + await access.AskAsync(server, "mntr", cancellationToken))));
        return BuildStatus(spec, view.Configuration, answers.ToDictionary(reply => reply.Id, reply => reply.Answer));
    }

    /// <summary>The status from the servers' answers.</summary>
    /// <param name="configuration">The ensemble's configuration; null when no server reports it.</param>
    /// <param name="answers">Each server's answers to srvr and to mntr, by its number.</param>
    public static EnsembleStatus BuildStatus(
        EnsembleSpec spec, ZookeeperConfiguration? configuration, IReadOnlyDictionary<int, string> answers)
    {
        var servers = ServersOf(spec, configuration);
        var leader = servers.FirstOrDefault(
            server => FourLetterWord.RoleOf(answers[server.Id]) == ZookeeperRole.Leader);
        var newest = leader is null ? null : Zxid(answers[leader.Id]);
        ImmutableArray<EnsembleServerRow> rows =
        [
            .. servers.Select(server => Row(
                server, configuration?.Voters.Any(voter => voter.Id == server.Id), answers[server.Id], newest)),
        ];
        ImmutableArray<string> findings = [.. Findings(spec, configuration)];
        return new EnsembleStatus(
            spec.Name, findings.IsEmpty && rows.All(row => row.State == "ok"), configuration?.Voters.Count(),
            configuration?.Version.ToString("x", CultureInfo.InvariantCulture), rows, findings);
    }

    private static List<ZookeeperServer> ServersOf(EnsembleSpec spec, ZookeeperConfiguration? configuration) =>
        [.. spec.Servers.Concat(configuration?.Servers ?? []).DistinctBy(server => server.Id)];

    private static EnsembleServerRow Row(ZookeeperServer server, bool? votes, string answer, long? newest)
    {
        var role = FourLetterWord.RoleOf(answer);
        var state = StateOf(answer, role, votes);
        return new EnsembleServerRow(
            server.Pod, role == ZookeeperRole.None ? "" : role.ToString().ToLowerInvariant(), votes,
            Lag(newest, Zxid(answer)), Number(answer, "Outstanding: "), Number(answer, "Node count: "),
            Number(answer, "zk_approximate_data_size"),
            (FourLetterWord.Find(answer, "Zookeeper version: ") ?? "").Split('-', ',')[0], state);
    }

    private static string StateOf(string answer, ZookeeperRole role, bool? votes)
    {
        if (answer.Length == 0)
            return "doesn't answer";
        if (role == ZookeeperRole.None)
            return "has no leader, so it doesn't serve";
        return votes is false ? "has no vote" : "ok";
    }

    private static IEnumerable<string> Findings(EnsembleSpec spec, ZookeeperConfiguration? configuration)
    {
        if (configuration is null)
        {
            yield return $"no server of {spec.Name} reports who votes";
            yield break;
        }

        var steps = ZookeeperPlanner.Steps(configuration, spec.Servers);
        if (!steps.IsEmpty)
            yield return $"{spec.Name} differs from the stack's state until {string.Join(", ", steps)}. Run up again";
    }

    /// <summary>
    /// The number of changes that a server is behind the leader; null if a zxid is unknown. Changes before the last
    /// election don't count, because a follower reports its zxid of the previous epoch until the next change.
    /// </summary>
    private static long? Lag(long? leaderZxid, long? serverZxid)
    {
        if (leaderZxid is not { } leader || serverZxid is not { } server)
            return null;
        var startOfEpoch = leader >> CounterBits << CounterBits;
        return Math.Max(0, leader - Math.Max(startOfEpoch, server));
    }

    private static long? Zxid(string answer) => FourLetterWord.Find(answer, "Zxid: 0x") is { } text
        && long.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var zxid)
            ? zxid : null;

    private static long? Number(string answer, string name) =>
        long.TryParse(FourLetterWord.Find(answer, name), CultureInfo.InvariantCulture, out var number)
            ? number : null;
}
