using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Executes the decisions of <see cref="MasterFence"/>.</summary>
internal sealed class MemberFence(ServerFiles files, LocalServer server)
{
    private readonly ServerFence _fence = new(files, server);
    private readonly Pod _pod = files.Pod;

    /// <summary>A new agent can't know the last proof, and must not fence a master after one lost message.</summary>
    private long _provenAt = files.Pod.Time.GetTimestamp();

    /// <inheritdoc cref="ServerFence.Reason"/>
    public string? Reason => _fence.Reason;

    /// <summary>Notes that nothing is wrong with the member, so that its peers aren't queried.</summary>
    public void NoteSettled(MemberReport self) =>
        NoteProof(_pod.Time.GetTimestamp(), self.IsMaster ? MasterFence.AcknowledgementAge : TimeSpan.Zero);

    /// <param name="self">The member.</param>
    /// <param name="set">What the others have answered.</param>
    /// <param name="askedAt">The timestamp before the others were asked.</param>
    /// <param name="minReplicas">The server's min-replicas-to-write, when it was last read; null if never.</param>
    /// <param name="hasFailedToSwitchOver">Whether a switchover has failed since the pod began to stop.</param>
    public async Task UpdateAsync(
        MemberReport self, SentinelObservation set, long askedAt, int? minReplicas, bool hasFailedToSwitchOver)
    {
        var mayBeMaster = self.Phase == MemberPhase.Unreachable
            || (self.Phase == MemberPhase.Running && (self.IsMaster || self.IsSwitchingOver));
        if ((mayBeMaster ? MasterFence.ProofAge(self, set) : TimeSpan.Zero) is { } age)
            NoteProof(askedAt, age);
        if (self.Phase != MemberPhase.Running)
        {
            if (!mayBeMaster)
                _fence.Reset();
            return;
        }

        var isClosed = await _fence.IsClosedAsync(minReplicas);

        // The time that this agent has needed for the query says nothing about the network.
        var step = MasterFence.Next(self, set, _pod.Time.GetElapsedTime(_provenAt, askedAt), hasFailedToSwitchOver);
        if (step == FenceStep.Open && isClosed)
            await _fence.OpenAsync(self.IsMaster ? "this member is still the master" : "this member is a replica now");
        else if (step == FenceStep.Close || isClosed)
            await _fence.CloseAsync(MasterFence.Explain(self, set, hasFailedToSwitchOver));
    }

    private void NoteProof(long timestamp, TimeSpan age) =>
        _provenAt = Math.Max(_provenAt, timestamp - (long)(age.TotalSeconds * _pod.Time.TimestampFrequency));
}
