using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Placement;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Cluster;

/// <summary>Answers the agents of other members of the cluster, and executes their failover orders.</summary>
/// <param name="files">The files of this pod's server.</param>
/// <param name="server">This pod's server.</param>
/// <param name="roles">Answers the agent that spreads the masters.</param>
/// <param name="roleWatcher">Is told of each order.</param>
/// <param name="eligibility">Knows what this member lacks.</param>
/// <param name="statusWithoutServer">What is reported while the server doesn't answer.</param>
/// <param name="switchOver">Makes a switchover to the replica with this node ID, for this cause.</param>
/// <param name="wake">Called when an order has taken effect, so that clients are told at once.</param>
internal sealed class ClusterResponder(
    ServerFiles files, LocalServer server, RoleReporter roles, ClusterRoleWatcher roleWatcher,
    EligibilityWatcher eligibility, Func<ClusterMemberStatus> statusWithoutServer,
    Func<string, string, Task<AgentReply>> switchOver, Action wake)
{
    /// <summary>Shorter than the one second for which other agents wait for an answer.</summary>
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromMilliseconds(800);

    /// <summary>Until a new master has opened the slots again, it reports migrated keys as missing.</summary>
    private static readonly TimeSpan s_promotionPollInterval = TimeSpan.FromMilliseconds(1);

    /// <summary>
    /// An election that begins just before the failover order expires still has to collect its votes.
    /// </summary>
    private static readonly TimeSpan s_promotionTimeout = NodeOrder.Timeout * 2;

    private readonly Pod _pod = files.Pod;
    private string _ticket = NewTicket();

    public async Task<PeerMessage> AnswerAsync(PeerMessage question)
    {
        if (question.AsksForRole)
            return new(_pod.Host) { Role = await roles.ReportAsync(question.ChecksClients), Ticket = _ticket };

        if (question.Order is { } order && order.Ticket == _ticket)
        {
            _ticket = NewTicket();
            if (order.Replica is { } replica)
                _ = SwitchOverAsync(replica, order.Cause);
            else
                await PromoteAsync(order, question.Host);
        }

        return new(_pod.Host) { ClusterMember = await ReadStatusAsync(), Ticket = _ticket };
    }

    private static string NewTicket() => $"{Guid.NewGuid():N}";

    private async Task SwitchOverAsync(string replica, string cause)
    {
        var reply = await switchOver(replica, cause);
        if (reply.Outcome != AgentOutcome.Done)
            _pod.Log.Write("keep-masters", reply.Message);
    }

    private async Task PromoteAsync(FailoverOrder order, string sender)
    {
        _pod.Log.Write($"{order.Step}", $"{sender} tells this replica to become the master");
        roleWatcher.NoteOrder(order);
        await server.SendAsync(PromotionCommand.For(order.Step));
        _ = FinishPromotionAsync(order.Migrating);
    }

    private async Task<ClusterMemberStatus> ReadStatusAsync()
    {
        try
        {
            var status = await MemberStatusReader.ReadAsync(server.SendManyAsync)
                .WaitAsync(s_answerTimeout, _pod.Time);
            return status with
            {
                Declines = status.Declines || _pod.IsLeaving,
                IsLeaving = _pod.IsLeaving,
                WasJustElected = roleWatcher.WasJustElected,
                MissingBytes = eligibility.MissingBytes,
            };
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return statusWithoutServer();
        }
    }

    /// <summary>As soon as this replica is promoted, opens the slots that its master was migrating.</summary>
    private async Task FinishPromotionAsync(Dictionary<string, string> migrating)
    {
        try
        {
            var mustReopen = migrating.Count > 0 && !await KnowsOpenSlotsAsync();
            if (await WaitForPromotionAsync() && mustReopen)
                await ReopenSlotsAsync(migrating);
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            _pod.Log.Write("open", $"the promotion couldn't be followed to its end: {exception.Message}");
        }

        wake();
    }

    private async Task ReopenSlotsAsync(Dictionary<string, string> migrating)
    {
        var commands = migrating.SelectMany(move => SetSlotCommands(move.Key, move.Value)).ToArray();
        var replies = await server.SendManyAsync(commands);
        var errors = replies.Where(reply => reply.IsError).Select(reply => reply.Text).ToList();
        var slots = string.Join(',', migrating.Values);
        _pod.Log.Write("open", errors.Count == 0
            ? $"its master was moving the slots {slots}"
            : $"{errors.Count} of the slots {slots} that its master was moving can't be opened: {errors[0]}");
    }

    private static IEnumerable<RespCommand> SetSlotCommands(string destination, string slots) =>
        SlotSet.Parse(slots)
            .Select(slot => RespCommand.Create("CLUSTER", "SETSLOT", $"{slot}", "MIGRATING", destination));

    /// <summary>Since Valkey 8, replicas know the open slots of their master.</summary>
    private async Task<bool> KnowsOpenSlotsAsync() => (await server.ReadNodesAsync()).Self is { HasOpenSlots: true };

    /// <returns>Whether the server has become a master in time.</returns>
    private Task<bool> WaitForPromotionAsync()
    {
        var wait = new Wait("the promotion of this replica", s_promotionTimeout, s_promotionPollInterval, _pod.Time);
        return wait.TryUntilAsync(IsMasterAsync, CancellationToken.None);

        async Task<bool> IsMasterAsync() => (await server.InfoAsync("replication")).Text("role") == "master";
    }
}
