using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// The fence with which an agent makes its master refuse writes. It is only a setting of the running server, so it
/// outlasts the agent and ends with the server.
/// </summary>
internal sealed class ServerFence(ServerFiles files, LocalServer server)
{
    /// <summary>Why the server is fenced; null if it isn't, or if this agent hasn't decided that yet.</summary>
    public string? Reason { get; private set; }

    /// <summary>Forgets the fence of a server that has ended.</summary>
    public void Reset() => Reason = null;

    /// <param name="minReplicas">The server's min-replicas-to-write, when it was last read; null if never.</param>
    public async Task<bool> IsClosedAsync(int? minReplicas)
    {
        // The server may have the fence of its start, or of the previous agent.
        var mayHaveFence = minReplicas is null or WriteFence.CutOff;
        return Reason is not null || (mayHaveFence && await HasFenceAsync());
    }

    /// <summary>Also closes a fence again that somebody else has lifted.</summary>
    public async Task CloseAsync(string reason)
    {
        var settings = await server.GetSettingsAsync(WriteFence.ReplicasSetting, WriteFence.LagSetting);
        await server.SetAsync(WriteFence.ChangesToCutOff(settings));
        if (reason != Reason)
            files.Pod.Log.Write("fence", reason);
        Reason = reason;
    }

    /// <param name="reason">For the log; null if there is nothing to report.</param>
    public async Task OpenAsync(string? reason)
    {
        // A takeover may have replaced this fence with its own fence, which must stay.
        if (await HasFenceAsync())
        {
            await server.SetAsync(WriteFence.ReplicasSetting, files.Configure(files.State).DeclaredMinReplicas());
            if (reason is not null)
                files.Pod.Log.Write("unfence", reason);
        }

        Reason = null;
    }

    private async Task<bool> HasFenceAsync() =>
        WriteFence.ReplicasIn(await server.GetSettingsAsync(WriteFence.ReplicasSetting)) == WriteFence.CutOff;
}
