using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Storage;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Cli.Tests.Security;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Cli.Tests.Status;

public sealed class ManyPodsTests
{
    /// <summary>Three pods show whether their node answers. Each refused tunnel takes two requests.</summary>
    private const int FirstRequests = 3 * 2;

    /// <summary>The width with which the gate of a client begins.</summary>
    private const int AtOnce = 16;

    /// <summary>After the first requests, no pod answers before many have been asked.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task StatusAndRepair_100Shards_ListOnceAndAskManyPodsAtOnce(bool isStatus)
    {
        using var api = new ApiServer();
        var (many, asked) = (new TaskCompletionSource(), 0);
        api.Hold = request =>
        {
            if (!request.Contains("/portforward"))
                return Task.CompletedTask;
            var number = Interlocked.Increment(ref asked);
            if (number == FirstRequests + AtOnce)
                many.SetResult();
            return number <= FirstRequests ? Task.CompletedTask : many.Task;
        };
        foreach (var shard in Enumerable.Range(0, 100))
        {
            api.Pods.Add(JsonNode.Parse($$"""
                { "metadata": { "name": "cache-{{shard}}-0", "labels": { "a": "b" } },
                  "spec": { "nodeName": "n1", "containers": [{ "name": "redis" }],
                    "initContainers": [{ "name": "agent", "command": ["{{PodLayout.AgentProgram}}"] }],
                    "volumes": {{ApiServer.AgentVolumes}} },
                  "status": { "phase": "Running", "conditions": [{ "type": "Ready", "status": "{{isStatus}}" }] } }
                """));
        }

        var findings = isStatus ? await FindingsOfStatusAsync(api) : await FindingsOfRepairAsync(api);

        Assert.Equal(100, findings.Count(finding => finding.Contains("pods/portforward is forbidden")));
        Assert.Single(api.Requests, request => request.Split(' ', '?')[1].EndsWith("/pods", StringComparison.Ordinal));
    }

    /// <summary>The message of each finding, once for each pod that it is about.</summary>
    private static async Task<List<string>> FindingsOfStatusAsync(ApiServer api)
    {
        var state = new StateDocument();
        var shards = Enumerable.Range(0, 100).Select(shard => StateDocument.StatefulSet($"cache-{shard}"));
        state.AddServer("cache", api.Kubeconfig, shards.ToArray());
        var status = await StackStatus.ReadAsync(state.Deployments, default);
        return [.. status.Health.Findings.SelectMany(finding => finding.Subjects.Select(_ => finding.Message.Text))];
    }

    private static async Task<List<string>> FindingsOfRepairAsync(ApiServer api)
    {
        var location = new PodLocation("default", null, api.Kubeconfig);
        var records = StackRecords.From([]) with { ServerPods = [new(location, "a=b")] };
        var (_, others) = await DamagedServers.FindAsync(records, default);
        return [.. others.Select(finding => finding.ToString())];
    }
}
