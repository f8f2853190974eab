using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Placement;

/// <summary>
/// Carries out a <see cref="ClusterRecovery"/>, after a person has confirmed that the lost machines are off.
/// </summary>
/// <param name="survivors">The members that answer. The lost members are never contacted.</param>
internal sealed class LostMasterPromoter(INodes nodes, IReadOnlyList<Member> survivors, Action<string> report)
{
    /// <summary>The failed elections that the lost members may have held, each of which uses up an epoch.</summary>
    private const int SpareEpochs = 3;

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);

    /// <summary>Promotes the replicas, and waits until all survivors agree.</summary>
    /// <exception cref="DiagnosticException">A lost master is heard again.</exception>
    /// <exception cref="TimeoutException">The survivors don't agree in time.</exception>
    public async Task PromoteAsync(ClusterRecovery plan, CancellationToken cancellationToken)
    {
        Promotion? previous = null;
        foreach (var promotion in plan.Promotions)
        {
            // A replica takes the next epoch that it knows of, so it must have heard of the previous promotion.
            if (previous is not null)
                await WaitUntilKnownAsync([promotion.Replica], [previous], mustServe: false, cancellationToken);
            await PromoteAsync(promotion, cancellationToken);
            previous = promotion;
        }

        await WaitUntilKnownAsync(survivors, plan.Promotions, mustServe: plan.Unserved.IsEmpty, cancellationToken);
    }

    /// <summary>
    /// Raises the epoch of every master above all epochs that the lost members can have reached. While these members
    /// were cut off with a majority, they may have elected their own replica in place of a surviving master. That
    /// replica would win when it returns, and the surviving master would drop all writes since then. The lost side had
    /// fewer masters to replace than this side, so its epochs only exceed this side's epochs after failed elections.
    /// </summary>
    /// <returns>False if that isn't safe now, or didn't end in time.</returns>
    public async Task<bool> TryRaiseEpochsAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait("the epochs of the masters to rise", s_timeout, s_poll, nodes.Time);
        long? floor = null;
        do
        {
            var views = await nodes.ObserveAsync(survivors, cancellationToken);
            var masters = views.Live.Where(view => view.Self.HasSlots).ToList();
            // Redis only raises an epoch that isn't the highest, so it takes two masters that overtake each other.
            if (masters.Count < 2 || !ClusterRecovery.MayRaiseEpochs(views))
                return false;

            floor ??= masters.Max(master => master.Self.ConfigEpoch) + SpareEpochs;
            var low = masters.Where(master => master.Self.ConfigEpoch <= floor).ToList();
            if (low.Count == 0)
                return true;
            await Task.WhenAll(low.Select(master =>
                nodes.ExecuteAsync(master.Member, [RespCommand.Create("CLUSTER", "BUMPEPOCH")], cancellationToken)));
        }
        while (await wait.TryPauseAsync(cancellationToken));
        return false;
    }

    private async Task PromoteAsync(Promotion promotion, CancellationToken cancellationToken)
    {
        var name = promotion.Replica.Name;
        if (await nodes.ObserveAsync(promotion.Replica, cancellationToken) is not NodeView.Live view)
            throw new IOException($"{name} no longer answers");

        // The first promotions may have restored the majority, which then elects the other masters by itself.
        if (IsReplaced(promotion, view))
        {
            report($"The shard of {name} has elected a master by itself.");
            return;
        }

        if (view.Peers.Any(peer => peer.Id == promotion.Master.Id && !peer.IsFailing && peer.IsConnected))
            throw new DiagnosticException(PlacementErrors.StillHeard.At(name, "This replica hears its master again."));
        await nodes.ExecuteAsync(
            promotion.Replica, [RespCommand.Create("CLUSTER", "FAILOVER", "TAKEOVER")], cancellationToken);
        report($"{name} is a master now.");
    }

    private Task WaitUntilKnownAsync(
        IReadOnlyList<Member> members, IReadOnlyList<Promotion> promotions, bool mustServe,
        CancellationToken cancellationToken)
    {
        var wait = new Wait("the members to agree on the new masters", s_timeout, s_poll, nodes.Time);
        return wait.UntilAsync(
            async () => (await nodes.ObserveAsync(members, cancellationToken)).Views.All(Agrees), cancellationToken);

        bool Agrees(NodeView view) => view is NodeView.Live live && (live.IsStateOk || !mustServe)
            && promotions.All(promotion => IsReplaced(promotion, live));
    }

    private static bool IsReplaced(Promotion promotion, NodeView.Live view) =>
        !view.Peers.Any(peer => peer.Id == promotion.Master.Id && peer.Slots.Overlaps(promotion.Master.Slots));
}
