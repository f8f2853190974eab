using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Plans the moves when a ring changes.</summary>
public static class RingPlanner
{
    /// <summary>The plan for a change.</summary>
    /// <param name="from">The present pool.</param>
    /// <param name="to">The declared pool.</param>
    /// <param name="load">The servers' keys, counted for this change.</param>
    public static RingPlan Plan(RingPool from, RingPool to, RingLoad load)
    {
        var change = RingChange.Between(from, to);
        var moves = change.Shares().Select(share => Move(change, share, load)).ToImmutableArray();
        return new RingPlan(moves, load.TotalKeys, RingWarnings.Find(to, change, load));
    }

    private static RingMove Move(RingChange change, RingShare share, RingLoad load)
    {
        var from = change.Members[share.Old];
        var to = change.Members[share.Desired];
        var keys = load.Moves.GetValueOrDefault((share.Old, share.Desired));
        var bytes = (long)(load.BytesPerKey(share.Old) * keys);
        return new RingMove(from, to, share.Part, keys, bytes, Reason(change, from, to));
    }

    private static string Reason(RingChange change, Member from, Member to)
    {
        if (!change.Staying.Contains(from))
            return $"{from.Name} leaves the ring";

        var isNew = change.OldRing.Servers.All(server => server.Name != to.Name && server.Endpoint != to.Endpoint);
        return isNew ? $"{to.Name} joins the ring" : "its place in the ring changes";
    }
}
