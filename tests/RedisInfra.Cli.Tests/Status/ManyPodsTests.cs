using System.Text.Json.Nodes;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Storage;
using RedisInfra.Cli.Tests.Secrets;
using RedisInfra.Kubernetes;

namespace RedisInfra.Cli.Tests.Status;

public sealed class ManyPodsTests
{
    /// <summary>No pod answers before many have been asked.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Status_100Shards_ListsOnceAndAsksManyPodsAtOnce(bool areReady)
    {
        using var api = new ApiServer();
        var (many, asked) = (new TaskCompletionSource(), 0);
        api.Hold = request =>
        {
            if (!request.Contains("/portforward"))
                return Task.CompletedTask;
            if (Interlocked.Increment(ref asked) == Concurrently.Limit)
                many.SetResult();
            return many.Task;
        };
        foreach (var shard in Enumerable.Range(0, 100))
        {
            api.Pods.Add(JsonNode.Parse($$"""
                { "metadata": { "name": "cache-{{shard}}-0" },
                  "spec": { "containers": [{ "name": "redis" }], "volumes": {{ApiServer.AgentVolumes}} },
                  "status": { "conditions": [{ "type": "Ready", "status": "{{areReady}}" }] } }
                """));
        }

        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(kubeconfig, api.Kubeconfig);
        var records =
            StackRecords.From([]) with { Groups = [new(new PodLocation("default", null, kubeconfig), "a=b")] };

        var findings = areReady
            ? await ServerFindings.FindAsync(records, default)
            : (await DamagedServers.FindAsync(records, default)).Others;

        File.Delete(kubeconfig);
        Assert.Equal(100, findings.Count(finding => $"{finding}".Contains("pods/portforward is forbidden")));
        Assert.Single(api.Requests, request => request.Contains("/pods?"));
    }
}
