using k8s.Models;
using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Status;

/// <summary>The answers of a standalone server, or of a shard of twemproxy.</summary>
/// <param name="Info">The answer to INFO; null when the server doesn't answer.</param>
/// <param name="Persistence">The state of its persistence.</param>
/// <param name="Fence">The ring that it allows, if it is a shard of twemproxy; else "".</param>
/// <param name="Failure">The reason why the server doesn't answer; "" when it does.</param>
internal sealed record ServerAnswers(InfoText? Info, PersistenceState Persistence, string Fence, string Failure)
{
    public static async Task<ServerAnswers> QueryAsync(
        INodes nodes, Member member, CancellationToken cancellationToken)
    {
        try
        {
            var replies = await nodes.SendAsync(
                member,
                [RespCommand.Create("INFO"), RespCommand.Create("CONFIG", "GET", "save"), ServerMarker.Fence.Read],
                default, cancellationToken);
            if (replies[0].IsError)
                return Failed(replies[0].Text);
            if (replies[2].IsError)
                return Failed(replies[2].Text);
            var info = InfoText.Parse(replies[0].Text);
            var save = replies[1].Items is [_, var value] ? value.Text : null;
            return new ServerAnswers(info, PersistenceState.From(info, save), ServerMarker.TextOf(replies[2]), "");
        }
        catch (Exception lost) when (lost.IsRequestFailure())
        {
            return Failed(lost.Message);
        }
    }

    /// <summary>The pods that a selector matches, and which of them are ready.</summary>
    public static async Task<(IReadOnlyList<string> All, IReadOnlyList<string> Ready)> PodsAsync(
        KubeClient client, string @namespace, string selector, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync<V1Pod>(@namespace, selector, cancellationToken);
        var serving = pods.Where(PodDiagnosis.IsServing);
        return ([.. pods.Select(pod => pod.Name())], [.. serving.Select(pod => pod.Name())]);
    }

    private static ServerAnswers Failed(string why) => new(null, new(false, ""), "", why);
}
