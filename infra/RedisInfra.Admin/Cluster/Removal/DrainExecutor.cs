using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>Carries out single steps of a removal. Each may be repeated.</summary>
internal sealed class DrainExecutor(INodes nodes, ObservedCluster observed, DrainOptions options)
{
    public Task RunAsync(RemovalStep step, CancellationToken cancellationToken) => step switch
    {
        RemovalStep.Switchover switchover => SwitchOverAsync(switchover, cancellationToken),
        RemovalStep.Follow follow => FollowAsync(follow, cancellationToken),
        RemovalStep.Forget forget => nodes.ForgetAsync(forget.At, forget.Ids, cancellationToken),
        RemovalStep.Reset reset => ResetLeavingAsync(reset.Member, cancellationToken),
        RemovalStep.Retire retire => RetireAsync(retire.Member, cancellationToken),
        _ => throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name} can't be carried out"),
    };

    /// <summary>
    /// Makes the replica with the most data the master. The master pauses writes until the replica has all of them, so
    /// no write is lost. A CLUSTER FAILOVER that isn't agreed on in time changes nothing.
    /// </summary>
    private async Task SwitchOverAsync(RemovalStep.Switchover step, CancellationToken cancellationToken)
    {
        var best = await nodes.FurthestAsync(step.Candidates, cancellationToken);
        if (options.CallAgent is { } callAgent)
        {
            var request = new AgentCall.SwitchOver(IdOf(best).Value) { HasLock = true };
            await new AgentSwitchover(callAgent, nodes.Time).RunAsync(step.From.Name, request, cancellationToken);
        }
        else
        {
            await nodes.ExecuteAsync(best, [RespCommand.Create("CLUSTER", "FAILOVER")], cancellationToken);
        }

        var wait = new Wait(
            $"{best.Name} to replace {step.From.Name} as the master", options.SwitchoverTimeout, options.Poll,
            nodes.Time);
        await wait.UntilAsync(HasSwitchedAsync, cancellationToken);

        async Task<bool> HasSwitchedAsync()
        {
            var views = await nodes.ObserveAsync([best, step.From], cancellationToken);
            return views.ViewOf(best) is { Self: { IsMaster: true, Slots.IsEmpty: false } }
                && views.ViewOf(step.From) is { Self.Slots.IsEmpty: true };
        }
    }

    /// <summary>
    /// Gives a member another master. A replica first starts over as a new member: Redis doesn't elect a member that
    /// has never had a link, and we never prefer one without keys (hazard 22).
    /// </summary>
    private async Task FollowAsync(RemovalStep.Follow step, CancellationToken cancellationToken)
    {
        // A member that is alone may have been reset by a run that was killed before it could empty the files.
        var view = ViewOf(step.Member);
        if (view.Self.IsReplica || view.Records.Length == 1)
        {
            await ResetAsync(step.Member, cancellationToken);
            await RejoinAsync(step.Member, ViewOf(step.Master), cancellationToken);
        }

        await nodes.ExecuteAsync(
            step.Member, [RespCommand.Create("CLUSTER", "REPLICATE", IdOf(step.Master).Value)], cancellationToken);
    }

    /// <summary>
    /// Meets the owners of all slots, so that the member can redirect clients again at once. It learns of the replicas
    /// by gossip, because some of them may be waiting to be alone after their own reset.
    /// </summary>
    private async Task RejoinAsync(Member member, NodeView.Live master, CancellationToken cancellationToken)
    {
        var owners = observed.Live.Where(view => view.Self.HasSlots && master.Knows(view.Self.Id));
        await new MemberIntroducer(nodes).MeetAsync(
            observed, member, owners.Select(owner => owner.Member), cancellationToken);
        var wait = new Wait(
            $"{member.Name} to meet {master.Member.Name}", options.SwitchoverTimeout, options.Poll, nodes.Time);
        await wait.UntilAsync(KnowsMasterAsync, cancellationToken);

        async Task<bool> KnowsMasterAsync() =>
            await nodes.ObserveAsync(member, cancellationToken) is NodeView.Live view && view.Knows(master.Self.Id);
    }

    private async Task ResetLeavingAsync(Member member, CancellationToken cancellationToken)
    {
        await WaitForClientsToLeaveAsync(member, cancellationToken);
        await ResetAsync(member, cancellationToken);
    }

    private async Task RetireAsync(Member member, CancellationToken cancellationToken)
    {
        var callAgent = options.CallAgent ?? throw new InvalidOperationException("bug in RedisInfra: no agent retires");
        var reply = await callAgent(member.Name, new AgentCall.Retire(), cancellationToken);
        if (reply.Outcome != AgentOutcome.Done)
            throw new IOException($"the agent of {member.Name} hasn't retired it: {reply.Message.TrimEnd('.')}");
        await WaitForClientsToLeaveAsync(member, cancellationToken);
    }

    /// <summary>
    /// Resets a member. CLUSTER RESET fails at a master with keys; a replica's keys also exist at its master. FLUSHALL
    /// empties the files too, and is only sent to a member that knows no other member and holds nothing.
    /// </summary>
    private async Task ResetAsync(Member member, CancellationToken cancellationToken)
    {
        await options.CallAgent.AnnounceFlushAsync([member.Name], cancellationToken);
        await nodes.ExecuteAsync(member, [RespCommand.Create("CLUSTER", "RESET", "HARD")], cancellationToken);
        var wait = new Wait(
            $"{member.Name} to be alone and empty after its reset", options.SwitchoverTimeout, options.Poll,
            nodes.Time);
        await wait.UntilAsync(IsAloneAndEmptyAsync, cancellationToken);
        await nodes.ExecuteAsync(member, [RespCommand.Create("FLUSHALL")], cancellationToken);

        async Task<bool> IsAloneAndEmptyAsync() =>
            await nodes.ObserveAsync(member, cancellationToken) is NodeView.Live
            { Records.Length: 1, KeyCount: 0, Self: { IsMaster: true, Slots.IsEmpty: true } };
    }

    /// <summary>
    /// Waits until clients know the new owners of the member's slots. The member can't redirect clients with MOVED
    /// after a reset, or when its pod is deleted.
    /// </summary>
    private async Task WaitForClientsToLeaveAsync(Member member, CancellationToken cancellationToken)
    {
        var wait = new Wait($"the clients of {member.Name} to leave", options.ClientsTimeout, options.Poll, nodes.Time);
        var lastRedirects = "";
        var lastRedirectAt = nodes.Time.GetTimestamp();
        while (!wait.IsExpired)
        {
            var replies = await nodes.ExecuteAsync(
                member, [RespCommand.Create("INFO", "errorstats")], cancellationToken);
            var redirects = InfoText.Parse(replies[0].Text).Text("errorstat_MOVED");
            if (redirects != lastRedirects)
            {
                lastRedirects = redirects;
                lastRedirectAt = nodes.Time.GetTimestamp();
            }
            else if (nodes.Time.GetElapsedTime(lastRedirectAt) >= options.ClientsGoneFor)
            {
                return;
            }

            await wait.TryPauseAsync(cancellationToken);
        }
    }

    private NodeId IdOf(Member member) => ViewOf(member).Self.Id;

    private NodeView.Live ViewOf(Member member) =>
        observed.ViewOf(member) ?? throw new InvalidOperationException("bug in RedisInfra: no view");
}
