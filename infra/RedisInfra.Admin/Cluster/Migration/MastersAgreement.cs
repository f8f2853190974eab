using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Asks masters in groups, and waits until all of them report the same owner of slots.</summary>
internal static class MastersAgreement
{
    /// <summary>Number of masters that are asked at once.</summary>
    private const int AtOnce = 16;

    /// <summary>Waits until all masters know the new owner and no two have the same epoch (hazard 8).</summary>
    /// <exception cref="MoveTroubleException">The slots have another owner now, as after a failover.</exception>
    public static async Task WaitAsync(MoveContext context, ClusterMasters masters, SlotWindow window)
    {
        while (await ProblemAsync(context, masters, window) is { } problem)
        {
            context.Tally.Waiting = problem;
            await context.DelayAsync(context.Options.SettlePoll);
        }
    }

    /// <summary>Asks the members in groups; returns the answers in order.</summary>
    public static async Task<ImmutableArray<T>> AskAsync<T>(IEnumerable<Member> members, Func<Member, Task<T>> ask)
    {
        var answers = ImmutableArray.CreateBuilder<T>();
        foreach (var some in members.Chunk(AtOnce))
            answers.AddRange(await Task.WhenAll(some.Select(ask)));
        return answers.ToImmutable();
    }

    private static async Task<string?> ProblemAsync(MoveContext context, ClusterMasters masters, SlotWindow window)
    {
        var answers = await AskAsync(masters.All.Select(view => view.Member), async member =>
        {
            var replies = await context.ExecuteAsync(member, [SlotCommands.Nodes]);
            return (member, Records: WindowRoles.Read(member, replies[0]));
        });
        var atOwner = answers.First(answer => answer.member.Name == window.To.Name).Records;
        if (WindowRoles.OwnerProblem(atOwner, window) is { } lost)
            throw new MoveTroubleException(lost);
        var epochs = new Dictionary<long, string>();
        foreach (var (member, records) in answers)
        {
            var self = records.First(record => record.IsMyself);
            if (self.IsMaster && !epochs.TryAdd(self.ConfigEpoch, member.Name))
                return $"{member.Name} and {epochs[self.ConfigEpoch]} have the same epoch";
            var owner = records.FirstOrDefault(record => record.Id == window.ToId);
            var other = window.Slots.FirstOrDefault(slot => owner?.Slots.Contains(slot) != true, -1);
            if (other >= 0)
                return $"{member.Name} doesn't know that {window.To.Name} owns slot {other}";
        }
        return null;
    }
}
