using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Servers;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>Carries out single steps of a removal. Each may be repeated.</summary>
internal sealed class DrainExecutor(INodes nodes, ObservedCluster observed, DrainOptions options)
{
    public Task RunAsync(RemovalStep step, CancellationToken cancellationToken) => step switch
    {
        RemovalStep.HandOver hand => HandOverAsync(hand, cancellationToken),
        RemovalStep.Follow follow => nodes.ExecuteAsync(follow.Member,
            [RespCommand.Of("CLUSTER", "REPLICATE", IdOf(follow.Master).Value)], cancellationToken),
        RemovalStep.Forget forget => nodes.ForgetAsync(forget.At, forget.Ids, cancellationToken),
        RemovalStep.Reset reset => ResetAsync(reset.Member, cancellationToken),
        RemovalStep.Retire retire => RetireAsync(retire.Member, cancellationToken),
        _ => throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name} can't be carried out"),
    };

    /// <summary>
    /// Makes the replica with the most data the master. The master pauses writes until the replica has them all, so
    /// none is lost. A failover that isn't agreed on in time changes nothing.
    /// </summary>
    private async Task HandOverAsync(RemovalStep.HandOver step, CancellationToken cancellationToken)
    {
        var best = await nodes.FurthestAsync(step.Candidates, cancellationToken);
        await nodes.ExecuteAsync(best, [RespCommand.Of("CLUSTER", "FAILOVER")], cancellationToken);
        var start = nodes.Time.GetTimestamp();
        while (true)
        {
            var views = await nodes.ObserveAsync([best, step.From], cancellationToken);
            if (views.Of(best) is { Self: { IsMaster: true, Slots.IsEmpty: false } }
                && views.Of(step.From) is { Self.Slots.IsEmpty: true })
            {
                return;
            }

            if (nodes.Time.GetElapsedTime(start) > options.HandOverTimeout)
                throw new TimeoutException($"{best.Name} didn't take over from {step.From.Name} in time");
            await Task.Delay(options.Poll, nodes.Time, cancellationToken);
        }
    }

    private async Task RetireAsync(Member member, CancellationToken cancellationToken)
    {
        var mark = RespCommand.Of("CONFIG", "SET", FormationDefaults.NodeTimeout, $"{NodeView.Live.RetiredTimeoutMs}");
        await nodes.ExecuteAsync(member, [mark], cancellationToken);
        await HasNoClientsAsync(member, cancellationToken);
    }

    /// <summary>
    /// Resets a member. RESET fails at a master with keys; a replica's keys also exist at its master. FLUSHALL empties
    /// the files, too, and is only sent to a node that is alone and holds nothing.
    /// </summary>
    private async Task ResetAsync(Member member, CancellationToken cancellationToken)
    {
        await HasNoClientsAsync(member, cancellationToken);
        await nodes.ExecuteAsync(member, [RespCommand.Of("CLUSTER", "RESET", "HARD")], cancellationToken);
        var start = nodes.Time.GetTimestamp();
        while (true)
        {
            if (await nodes.ObserveAsync(member, cancellationToken) is NodeView.Live
                { Records.Length: 1, KeyCount: 0, Self: { IsMaster: true, Slots.IsEmpty: true } })
            {
                break;
            }

            if (nodes.Time.GetElapsedTime(start) > options.HandOverTimeout)
                throw new TimeoutException($"{member.Name} was reset but isn't alone and empty");
            await Task.Delay(options.Poll, nodes.Time, cancellationToken);
        }
        await nodes.ExecuteAsync(member, [RespCommand.Of("FLUSHALL")], cancellationToken);
    }

    /// <summary>
    /// Waits until clients know the new owners of the member's slots. It can't redirect them after a reset, or when
    /// its pod is deleted.
    /// </summary>
    private async Task HasNoClientsAsync(Member member, CancellationToken cancellationToken)
    {
        var start = nodes.Time.GetTimestamp();
        var (answered, since) = ("", start);
        while (nodes.Time.GetElapsedTime(start) < options.ClientsTimeout)
        {
            var replies = await nodes.ExecuteAsync(
                member, [RespCommand.Of("INFO", "errorstats")], cancellationToken);
            var now = InfoText.Parse(replies[0].Text).Text("errorstat_MOVED");
            if (now != answered)
                (answered, since) = (now, nodes.Time.GetTimestamp());
            else if (nodes.Time.GetElapsedTime(since) >= options.ClientsGoneFor)
                return;
            await Task.Delay(options.Poll, nodes.Time, cancellationToken);
        }
    }

    private NodeId IdOf(Member member) => observed.Of(member)?.Self.Id
        ?? throw new InvalidOperationException("bug in RedisInfra: no view");
}
