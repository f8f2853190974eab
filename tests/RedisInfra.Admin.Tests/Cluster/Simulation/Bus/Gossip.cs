using RedisInfra.Admin.Tests.Cluster.Simulation.Nodes;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Bus;

/// <summary>What a heartbeat says of others (cluster.c: clusterProcessGossipSection).</summary>
internal static class Gossip
{
    public static void Take(SimulatedNode node, Peer sender, BusMessage message)
    {
        foreach (var (index, isFailing, isMaster) in message.Mentioned ?? [])
        {
            var peer = node.View.Find(index);
            if (peer is null)
                Add(node, message.Sender, index, isMaster);
            else if (sender.IsMaster && peer != node.View.Myself)
                Report(node, sender, peer, isFailing);
        }
    }

    private static void Report(SimulatedNode node, Peer sender, Peer peer, bool isFailing)
    {
        if (isFailing)
        {
            (peer.Reports ??= [])[sender.Id.Index] = node.World.NowUs;
            FailureDetection.MarkIfNeeded(node, peer);
        }
        else
        {
            peer.Reports?.Remove(sender.Id.Index);
        }
    }

    /// <summary>A node that the sender knows is known from now on, unless it was just forgotten.</summary>
    private static void Add(SimulatedNode node, Identity sender, int index, bool isMaster)
    {
        var view = node.View;
        if (view.Banned.TryGetValue(index, out var until) && node.World.NowUs < until)
            return;
        if (sender.Node.View.Find(index) is not { } known)
            return;
        node.World.Trace.Say($"{node} hears of {known.Id} from {sender}");
        view.Add(known.Id).IsMaster = isMaster;
    }
}
