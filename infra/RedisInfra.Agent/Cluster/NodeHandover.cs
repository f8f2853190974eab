using System.Runtime.InteropServices;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Cluster.Slots;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Prepares the stop of a cluster's member, and does what <see cref="HandoverPlanner"/> decides.</summary>
internal sealed class NodeHandover(Pod pod, LocalServer server, NodePeers peers, NodeActions actions)
{
    /// <summary>A note there asks RedisInfra to open no more slots here.</summary>
    private const string Title = "proc-title-template", Note = "{title} {listen-addr} redisinfra:stopping";

    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(1), s_endsWithin = TimeSpan.FromSeconds(15);

    /// <summary>Until a new master has opened the slots, it reports keys as missing.</summary>
    private static readonly TimeSpan s_promotionPoll = TimeSpan.FromMilliseconds(1);

    /// <summary>An election that begins just before the order ends still has to collect its votes.</summary>
    private static readonly TimeSpan s_promotionTimeout = NodeOrder.Lasts * 2;

    private readonly TaskCompletionSource _mayStop = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly NodeFiles _files = new(pod);
    private PosixSignalRegistration? _retirement;
    private long? _since;
    private long _opened;
    private bool? _isMarked;

    public Task MayStop => _mayStop.Task;

    private static TimeProvider Time => TimeProvider.System;

    /// <summary>While no server runs or it loads its data, there is nothing to hand over.</summary>
    public void Skip()
    {
        (_since, _isMarked) = (null, null);
        if (Pod.IsLeaving)
            _mayStop.TrySetResult();
    }

    /// <param name="replication">The server's answer to INFO replication.</param>
    /// <param name="hasDiskError">Whether it refuses writes because it can't write its files.</param>
    /// <returns>Whether something is under way.</returns>
    public async Task<bool> StepAsync(InfoText replication, bool hasDiskError)
    {
        var isLeaving = Pod.IsLeaving;
        if (_isMarked != isLeaving)
            await MarkAsync(isLeaving);
        if (MayStop.IsCompleted || !(isLeaving || (hasDiskError && replication.Text("role") == "master")))
        {
            _since = null;
            return false;
        }

        if (_since is null)
        {
            _since = _opened = Time.GetTimestamp();
            actions.Forget();
        }

        if ((await new NodeLinks(pod, server).NodesAsync()).Self is not { } self)
            return false;
        if (self.HasOpenSlots)
            _opened = Time.GetTimestamp();
        string[] online =
            [.. replication.Replicas.Where(one => one.Text("state") == "online").Select(one => one.Text("ip"))];
        var turn = new HandoverTurn(self, isLeaving, online, Time.GetElapsedTime(_since.Value))
        {
            ClosedFor = Time.GetElapsedTime(_opened),
            Order = actions.Order,
        };
        var decision = HandoverPlanner.Next(turn, await peers.AskAsync(online, s_answerWithin));
        await actions.DoAsync(decision, self: self);
        if (decision.Step == NodeStep.Stop)
            _mayStop.TrySetResult();
        return isLeaving || turn.Waited < NodeOrder.Lasts;
    }

    /// <summary>At a replica that takes over: opens the slots that its master had open, as soon as it may.</summary>
    /// <param name="migrating">See <see cref="NodeMessage.Migrating"/>.</param>
    public async Task OpenAgainAsync(Dictionary<string, string> migrating)
    {
        try
        {
            // Replicas of Valkey 8 know them.
            if (migrating.Count == 0 || (await new NodeLinks(pod, server).NodesAsync()).Self is { HasOpenSlots: true })
                return;
            var slots = string.Join(',', migrating.Values);
            RespCommand[] commands =
            [
                .. from destination in migrating
                   from slot in SlotSet.Parse(destination.Value)
                   select RespCommand.Of("CLUSTER", "SETSLOT", $"{slot}", "MIGRATING", destination.Key),
            ];
            if (!await AwaitPromotionAsync())
            {
                Log.Write("open", $"the server wasn't promoted, so it doesn't open the slots {slots}");
                return;
            }

            var replies = await server.SendManyAsync(commands);
            var errors = replies.Where(reply => reply.IsError).Select(reply => reply.Text).ToList();
            Log.Write("open", errors.Count == 0 ? $"its master was moving the slots {slots}"
                : $"{errors.Count} of the slots {slots} that its master was moving can't be opened: {errors[0]}");
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            Log.Write("open", $"the slots that its master was moving can't be opened: {exception.Message}");
        }
    }

    /// <returns>Whether the server has become a master in time.</returns>
    private async Task<bool> AwaitPromotionAsync()
    {
        var start = Time.GetTimestamp();
        while ((await server.InfoAsync("replication")).Text("role") != "master")
        {
            if (Time.GetElapsedTime(start) > s_promotionTimeout)
                return false;
            await Task.Delay(s_promotionPoll, Time);
        }

        return true;
    }

    /// <summary>
    /// No master hands over to a server with these settings. They are gone after its restart, and are set back if only
    /// the agent was restarted.
    /// </summary>
    private async Task MarkAsync(bool isLeaving)
    {
        var now = await server.SettingsAsync(Title, NodeMessage.NodeTimeout);
        if (isLeaving && now[NodeMessage.NodeTimeout] == NodeMessage.Retired)
        {
            _retirement ??= PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => EmptyDisk());
            _mayStop.TrySetResult();
        }
        else if (isLeaving || now[Title] == Note)
        {
            await server.SetAsync(
            [
                new(NodeMessage.NoFailover, isLeaving ? "yes" : _files.Declared(NodeMessage.NoFailover, "no")),
                new(Title, isLeaving ? Note : _files.Declared(Title, "{title} {listen-addr} {server-mode}")),
            ]);
        }

        (_isMarked, _since) = (isLeaving, null);
    }

    /// <summary>The kubelet ends the agent after the server, which writes its files until then.</summary>
    private void EmptyDisk()
    {
        try
        {
            if (SpinWait.SpinUntil(() => !Processes.Runs(pod.State.Process), s_endsWithin))
                _files.Empty();
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            Log.Write("keep", $"the files of this former member can't be deleted: {exception.Message}");
        }
    }
}
