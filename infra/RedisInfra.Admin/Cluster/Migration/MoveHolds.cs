using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Tells agents which slots are about to move, so that no replica that lacks their keys is elected (hazards 7 and 19).
/// Only the first call to each agent is awaited. Later calls narrow a hold or renew its lease, beside the move.
/// </summary>
internal sealed class MoveHolds(MoveContext context, AgentCaller callAgent)
{
    private static readonly TimeSpan s_renewalInterval = MoveHold.Lease / 4;
    private static readonly TimeSpan s_endTimeout = TimeSpan.FromSeconds(3);

    private readonly HashSet<string> _outdatedAgents = [];
    private List<HeldShard> _shards = [];

    /// <summary>Replaces the holds of the last plan. The destinations' replicas must have caught up.</summary>
    /// <param name="holds">The part of each shard in the moves.</param>
    /// <param name="isRequired">False for a repair, which goes ahead without the agents that don't answer.</param>
    /// <exception cref="MoveTroubleException">An agent of a destination doesn't answer.</exception>
    public async Task BeginAsync(IReadOnlyList<ShardHold> holds, bool isRequired)
    {
        var pods = holds.SelectMany(hold => hold.Members).ToHashSet();
        await EndAsync(member => !pods.Contains(member));
        _shards = [.. holds.Select(hold => new HeldShard(hold))];

        var calls = holds.SelectMany(hold => hold.Members, (hold, member) => (hold.Hold, member.Name)).ToList();
        var replies = await Task.WhenAll(
            calls.Select(call => callAgent(call.Name, new AgentCall.HoldForMove(call.Hold), context.Stop)));
        var answers = calls.Zip(replies, (call, reply) => (call.Hold, call.Name, Reply: reply)).ToList();
        await ReportOutdatedAsync(answers.Where(answer => IsUnknown(answer.Reply)).Select(answer => answer.Name));
        foreach (var shard in _shards)
            shard.Renewal = RenewAsync(shard);

        foreach (var (hold, name, reply) in answers.Where(answer => !_outdatedAgents.Contains(answer.Name)))
        {
            if (isRequired && hold.Arriving.Count > 0 && reply.Outcome != AgentOutcome.Done)
                throw new MoveTroubleException($"{name} can't be prepared for the move: {reply.Message}");
        }
    }

    /// <summary>Notes that the replicas of a destination have the keys of these slots.</summary>
    public void Confirm(Member destination, SlotSet slots) =>
        _shards.Find(shard => shard.Hold.Members.Contains(destination))?.Confirm(slots);

    /// <summary>Ends all leases. An agent keeps the hold of a replica that still lacks keys.</summary>
    public Task EndAsync() => EndAsync(_ => true);

    private static bool IsUnknown(AgentReply reply) => reply.Message == AgentReply.UnknownCall.Message;

    private async Task EndAsync(Func<Member, bool> isLastCall)
    {
        var shards = _shards;
        _shards = [];
        foreach (var shard in shards)
            shard.End();

        using var deadline = new CancellationTokenSource(s_endTimeout, context.Nodes.Time);
        await Task.WhenAll(shards.Select(async shard =>
        {
            // A renewal that arrived later would undo the next call.
            await shard.Renewal;
            var call = new AgentCall.HoldForMove(shard.Hold.Hold) { IsLast = true };
            await TryCallAsync(shard.Hold.Members.Where(isLastCall), call, deadline.Token);
        }));
    }

    private async Task RenewAsync(HeldShard shard)
    {
        while (await shard.AwaitChangeAsync(s_renewalInterval, context.Nodes.Time))
        {
            using var deadline = new CancellationTokenSource(s_endTimeout, context.Nodes.Time);
            await TryCallAsync(shard.Hold.Members, new(shard.Hold.Hold), deadline.Token);
        }
    }

    private Task TryCallAsync(IEnumerable<Member> members, AgentCall.HoldForMove call, CancellationToken deadline) =>
        Task.WhenAll(members.Where(member => !_outdatedAgents.Contains(member.Name)).Select(async member =>
        {
            try
            {
                await callAgent(member.Name, call, deadline);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // The agent keeps its last hold, and ends it by itself.
            }
        }));

    private async Task ReportOutdatedAsync(IEnumerable<string> pods)
    {
        var added = pods.Where(_outdatedAgents.Add).ToList();
        if (added.Count == 0 || context.Options.Notify is not { } notify)
            return;
        await notify(
            $"The agents of {Amounts.List(added, Amounts.MaxNamed)} are from an earlier version, and can't delay a "
            + "failover while slots move. If one of these servers fails now, the keys in transit can be lost.");
    }

    private sealed class HeldShard(ShardHold hold)
    {
        private readonly Lock _lock = new();
        private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private bool _hasEnded;

        public ShardHold Hold { get; private set; } = hold;

        public Task Renewal { get; set; } = Task.CompletedTask;

        public void Confirm(SlotSet slots)
        {
            lock (_lock)
            {
                Hold = Hold.Without(slots);

                // With MIGRATE, the next window is already in transit when a call arrives.
                if (!Hold.UsesWindows || Hold.Hold.Arriving.Count == 0)
                    _changed.TrySetResult();
            }
        }

        public void End()
        {
            lock (_lock)
            {
                _hasEnded = true;
                _changed.TrySetResult();
            }
        }

        /// <returns>False if the hold has ended.</returns>
        public async Task<bool> AwaitChangeAsync(TimeSpan timeout, TimeProvider time)
        {
            await _changed.Task.WaitAsync(timeout, time).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            lock (_lock)
            {
                _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
                return !_hasEnded;
            }
        }
    }
}
