using System.Collections.Immutable;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Zookeeper;

/// <summary>
/// Plans how an ensemble changes its size: one server at a time, leaving servers first, highest number first. A server
/// gets its vote when it has the data, and loses it before its pod is removed. Each step is taken only while all
/// staying servers are up, so that one more failure doesn't cost the majority.
/// </summary>
public static class ZookeeperPlanner
{
    /// <param name="where">The ensemble, for messages.</param>
    /// <param name="current">The current voters.</param>
    /// <param name="roles">
    /// The role that each server reports, by its id. A server that is missing here is unreachable.
    /// </param>
    /// <param name="desired">The declared voters.</param>
    public static ZookeeperPlan Plan(
        string where, ZookeeperConfiguration current, IReadOnlyDictionary<int, ZookeeperRole> roles,
        IReadOnlyList<ZookeeperServer> desired)
    {
        var findings = Check(where, current, desired);
        if (!findings.IsEmpty)
            return new ZookeeperPlan.Refused(findings);
        var steps = Steps(current, desired);
        if (steps.IsEmpty)
            return new ZookeeperPlan.Balanced();
        return Obstacle(current, roles, steps) is { } reason
            ? new ZookeeperPlan.NotReady(reason)
            : new ZookeeperPlan.Steps(steps);
    }

    /// <summary>Reports servers that don't form one ensemble; null if they do.</summary>
    /// <param name="where">The ensemble, for messages.</param>
    /// <param name="roles">The role that each server reports, by its id.</param>
    /// <param name="configurations">The configuration that each server reports, by its id.</param>
    /// <remarks>Servers also disagree for a moment after an election or a change of the voters.</remarks>
    public static Diagnostic? FindSplit(
        string where, IReadOnlyDictionary<int, ZookeeperRole> roles,
        IReadOnlyDictionary<int, ZookeeperConfiguration> configurations)
    {
        var leaders = roles.Where(role => role.Value == ZookeeperRole.Leader).Select(role => role.Key).Order().ToList();
        var groups = configurations.OrderBy(reported => reported.Key)
            .GroupBy(reported => $"{reported.Value.Version} {string.Join(' ', reported.Value.Servers)}").ToList();
        if (leaders.Count <= 1 && groups.Count <= 1)
            return null;
        var dissenters = groups.Select(group => group.First().Key);
        var text = leaders.Count > 1
            ? $"The servers {string.Join(" and ", leaders)} each report that they are the leader."
            : $"The servers {string.Join(" and ", dissenters)} report different configurations.";
        return ZookeeperErrors.SplitEnsemble.At(where, text);
    }

    /// <summary>Lists the steps, whether they can be taken now or not.</summary>
    public static ImmutableArray<ZookeeperStep> Steps(
        ZookeeperConfiguration current, IReadOnlyList<ZookeeperServer> desired)
    {
        var stays = desired.Select(server => server.Id).ToHashSet();
        var votes = current.Voters.Select(server => server.Id).ToHashSet();
        return
        [
            .. current.Servers.Where(server => !stays.Contains(server.Id)).OrderByDescending(server => server.Id)
                .Select(server => new ZookeeperStep.Leave(server)),
            .. desired.Where(server => !votes.Contains(server.Id)).OrderBy(server => server.Id)
                .Select(server => new ZookeeperStep.Join(server)),
        ];
    }

    /// <summary>The sizes of the ensemble during the steps: "5 -> 4 -> 3".</summary>
    public static string Sizes(ZookeeperConfiguration current, IEnumerable<ZookeeperStep> steps)
    {
        var sizes = new List<int> { current.Voters.Count() };
        foreach (var step in steps)
        {
            current = step.Apply(current);
            sizes.Add(current.Voters.Count());
        }

        return string.Join(" -> ", sizes);
    }

    private static ImmutableArray<Diagnostic> Check(
        string where, ZookeeperConfiguration current, IReadOnlyList<ZookeeperServer> desired)
    {
        var refusals = ImmutableArray.CreateBuilder<Diagnostic>();
        if (desired.Count % 2 == 0)
        {
            refusals.Add(ArgumentErrors.InvalidValue.At(
                where,
                $"{desired.Count} servers are declared.",
                cause: "An even number tolerates no more failures than the next lower odd number.",
                remedy: $"Declare {desired.Count + 1} or {Math.Max(1, desired.Count - 1)}."));
        }

        if (!current.Voters.Any(voter => desired.Any(server => server.Id == voter.Id)))
        {
            refusals.Add(ServerErrors.TooManyRemovedAtOnce.At(
                where,
                "None of the declared servers is a voter now.",
                cause: "Only the voters have the data, so one of them must stay.",
                remedy: "Declare at least one of the present voters."));
        }

        foreach (var server in desired)
        {
            var other = current.Servers.FirstOrDefault(listed => listed.Id == server.Id);
            if (other is not null && other.Host != server.Host)
            {
                refusals.Add(StorageErrors.ImmutableSetting.At(
                    where,
                    $"Server {server.Id} is {other.Host} in the ensemble, but is declared as {server.Host}.",
                    cause: "One of the two would vote in the name of the other.",
                    remedy: "Declare the existing name."));
            }
        }

        return refusals.ToImmutable();
    }

    /// <summary>Returns why the first step can't be taken yet; null if it can.</summary>
    private static string? Obstacle(
        ZookeeperConfiguration current,
        IReadOnlyDictionary<int, ZookeeperRole> roles,
        ImmutableArray<ZookeeperStep> steps)
    {
        var step = steps[0];
        var needed = step.Apply(current).Voters;
        // If all servers that leave are gone, as after a destroy, each vote that is removed makes the majority safer.
        var leaving = steps.OfType<ZookeeperStep.Leave>().Select(leave => leave.Server).ToList();
        if (leaving.TrueForAll(IsDown))
            needed = needed.Except(leaving);

        var missing = needed.Where(IsDown).ToList();
        if (missing.Count == 0)
            return null;

        var names = Amounts.List(missing.Select(server => $"server {server.Id} ({server.Pod})"));
        return $"{step}, which waits until {names} {(missing.Count == 1 ? "is up" : "are up")}";

        bool IsDown(ZookeeperServer server) => roles.GetValueOrDefault(server.Id) == ZookeeperRole.None;
    }
}
