using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Sentinel;

/// <summary>
/// Executes the decisions of <see cref="MasterFence"/>. The fence is only a setting of the running server, so it
/// outlasts the agent and ends with the server.
/// </summary>
internal sealed class MemberFence(ServerFiles files, LocalServer server)
{
    private readonly Pod _pod = files.Pod;

    /// <summary>A new agent can't know the last proof, and must not fence a master after one lost message.</summary>
    private long _provenAt = files.Pod.Time.GetTimestamp();

    /// <summary>Why the server is fenced; null if it isn't.</summary>
    public string? Reason { get; private set; }

    /// <summary>Notes that nothing is wrong with the member, so that its peers aren't queried.</summary>
    public void NoteSettled(MemberReport self) =>
        NoteProof(_pod.Time.GetTimestamp(), self.IsMaster ? MasterFence.AcknowledgementAge : TimeSpan.Zero);

    /// <param name="self">The member.</param>
    /// <param name="set">What the others have answered.</param>
    /// <param name="askedAt">The timestamp before the others were asked.</param>
    /// <param name="minReplicas">The server's min-replicas-to-write, when it was last read; null if never.</param>
    public async Task UpdateAsync(MemberReport self, SentinelObservation set, long askedAt, int? minReplicas)
    {
        var mayBeMaster = self.Phase == MemberPhase.Unreachable
            || (self.Phase == MemberPhase.Running && (self.IsMaster || self.IsSwitchingOver));
        if ((mayBeMaster ? MasterFence.ProofAge(self, set) : TimeSpan.Zero) is { } age)
            NoteProof(askedAt, age);
        if (self.Phase != MemberPhase.Running)
        {
            Reason = mayBeMaster ? Reason : null;
            return;
        }

        // The server may have a fence of the previous agent. A fence that somebody else has lifted is closed again.
        var mayHaveFence = minReplicas is null or WriteFence.CutOff;
        var isClosed = Reason is not null || (mayHaveFence && await HasFenceAsync());

        // The time that this agent has needed for the query says nothing about the network.
        var step = MasterFence.Next(self, set, _pod.Time.GetElapsedTime(_provenAt, askedAt));
        if (step == FenceStep.Open && isClosed)
            await OpenAsync(self.IsMaster ? "this member is still the master" : "this member is a replica now");
        else if (step == FenceStep.Close || isClosed)
            await CloseAsync(MasterFence.Explain(self, set));
    }

    private void NoteProof(long timestamp, TimeSpan age) =>
        _provenAt = Math.Max(_provenAt, timestamp - (long)(age.TotalSeconds * _pod.Time.TimestampFrequency));

    private async Task<bool> HasFenceAsync() =>
        WriteFence.ReplicasIn(await server.GetSettingsAsync(WriteFence.ReplicasSetting)) == WriteFence.CutOff;

    private async Task CloseAsync(string reason)
    {
        var settings = await server.GetSettingsAsync(WriteFence.ReplicasSetting, WriteFence.LagSetting);
        await server.SetAsync(WriteFence.ChangesToCutOff(settings));
        if (reason != Reason)
            _pod.Log.Write("fence", reason);
        Reason = reason;
    }

    private async Task OpenAsync(string reason)
    {
        // A takeover may have replaced this fence with its own fence, which must stay.
        if (await HasFenceAsync())
        {
            await server.SetAsync(WriteFence.ReplicasSetting, files.Configure(files.State).DeclaredMinReplicas());
            _pod.Log.Write("unfence", reason);
        }

        Reason = null;
    }
}
