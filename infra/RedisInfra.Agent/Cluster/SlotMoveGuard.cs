using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Keeps the <see cref="MoveHold"/> of a member, and ends it by itself after a run that was killed. A master that gets
/// slots syncs each write to its AOF meanwhile, because the source deletes keys without waiting for anybody.
/// </summary>
internal sealed class SlotMoveGuard(ServerFiles files, LocalServer server, EligibilityWatcher eligibility)
{
    private readonly Pod _pod = files.Pod;
    private readonly VolumeDocument<MoveHold> _file = new(files.Pod, PodLayout.MoveHold);

    /// <summary>A new agent doesn't know when the run has last called.</summary>
    private DateTimeOffset _leaseEndsAt = files.Pod.Time.GetUtcNow() + MoveHold.Lease;

    /// <summary>The hold; null without one.</summary>
    public MoveHold? Hold => _file.Value;

    /// <summary>
    /// What keeps this replica from an election; null if nothing does. Open slots only count while a run may close
    /// them.
    /// </summary>
    public MoveHold? HoldForElections
    {
        get
        {
            var hold = IsLeased || Hold is null ? Hold : Hold with { Destinations = [] };
            return hold is { IsEmpty: false } && !files.Access.IsCache ? hold : null;
        }
    }

    private bool IsLeased => _pod.Time.GetUtcNow() < _leaseEndsAt;

    /// <summary>Takes the hold of a call. The caller then runs a step.</summary>
    public void Accept(AgentCall.HoldForMove call)
    {
        _leaseEndsAt = _pod.Time.GetUtcNow() + (call.IsLast ? TimeSpan.Zero : MoveHold.Lease);
        if (Hold is not { } saved || Document.Write(saved) != Document.Write(call.Hold))
            _file.Set(call.Hold);
    }

    /// <param name="info">The answer to INFO of a server that has loaded its data.</param>
    public async Task StepAsync(InfoText info)
    {
        if (Hold is { } hold)
        {
            var isMaster = info.Text("role") == "master";
            var isOver = !IsLeased && (isMaster ? !await IsMigratingAsync() : HasMovedKeys(hold));
            var isDurable = !isOver && isMaster && hold.Arriving.Count > 0 && info.Number("aof_enabled") == 1;
            await ApplyAsync(isDurable && !files.Access.IsCache, isOver);
            if (isOver)
                _file.Set(null);
        }

        _file.TrySave();
    }

    /// <summary>Removes the settings of a move from the answer to <see cref="AgentCall.FindDrift"/>.</summary>
    public async Task<AgentReply> HideOwnChangesAsync(Func<Task<AgentReply>> findDrift)
    {
        var wasHeld = Hold is not null;
        var reply = await findDrift();
        if (reply.Drift is not { } drift || (!wasHeld && Hold is null))
            return reply;
        return reply with { Drift = [.. drift.Where(change => !MigrationSettings.All.Contains(change.Name))] };
    }

    private async Task<bool> IsMigratingAsync() =>
        SlotMigrations.Active(await server.SendManyAsync([SlotMigrations.RedisList, SlotMigrations.ValkeyList])).Any();

    /// <summary>Whether this replica has all keys that have arrived, and no more can follow.</summary>
    private bool HasMovedKeys(MoveHold hold)
    {
        if (hold.Arriving.Count == 0)
            return true;
        if (eligibility.State is not { Replica: { } replica, Master: { } master } || master.AskedAt < _leaseEndsAt)
            return false;
        return !master.Offsets.IsImporting && master.Offsets.IsReachedAt(replica.ReplicationId, replica.Offset);
    }

    /// <summary>The run changes the other settings itself, and they are only restored here.</summary>
    private async Task ApplyAsync(bool isDurable, bool isOver)
    {
        if (files.State is not { AppliedAccessVersion: not null, DriftBaseline.Settings: var declared })
            throw new IOException("its server doesn't have the mounted users and settings yet");

        var names = isOver ? MigrationSettings.All : [.. MigrationSettings.Durable.Keys];
        var current = await server.GetSettingsAsync(names);
        var wanted = isDurable ? MigrationSettings.Durable : declared;
        await server.SetAsync(wanted.IntersectBy(current.Keys, setting => setting.Key).Except(current));
    }
}
