using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Cluster;

/// <summary>Executes the decisions of <see cref="Retirement"/>. Its mark outlives the agent, but not the pod.</summary>
internal sealed class RetiringMember(Pod pod, LocalServer server)
{
    private readonly string _markFile = pod.PathOf($"{PodLayout.RunFolder}/retired");

    /// <summary>Answers <see cref="AgentCall.Retire"/>.</summary>
    public async Task<AgentReply> RetireAsync()
    {
        if (await Requests.TryAsync(ObserveAsync) is not { } member)
            return new(AgentOutcome.Unavailable, "the server doesn't answer");
        if (member.Refusal is { } refusal)
            return new(AgentOutcome.Refused, refusal);

        // The caller repeats the call until it sees the node timeout, so that comes last.
        pod.Files.Write(_markFile, member.Mark);
        await server.SetAsync(ClusterSettings.NodeTimeout, ClusterSettings.RetiredTimeout);
        return AgentReply.Done;
    }

    /// <summary>Whether the member is retired. Deletes a mark that no longer counts.</summary>
    public async Task<bool> ReviewAsync()
    {
        if (!pod.Files.Exists(_markFile))
            return false;
        if (await ObserveAsync() is { } member && member.Confirms(pod.Files.ReadRequired(_markFile)))
            return true;
        pod.Files.Delete(_markFile);
        return false;
    }

    private async Task<Retirement?> ObserveAsync()
    {
        var nodes = await server.ReadNodesAsync();
        var info = await server.InfoAsync("keyspace");
        var settings = await server.GetSettingsAsync(ClusterSettings.NodeTimeout);
        return nodes.Self is { } self ? new(self, info.KeyCount, settings[ClusterSettings.NodeTimeout]) : null;
    }
}
