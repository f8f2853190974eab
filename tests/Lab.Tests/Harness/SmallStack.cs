using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Harness;

/// <summary>A small deployment of each of these topologies, which has the topology's name.</summary>
internal sealed class SmallStack(CliProject project, params string[] topologies)
{
    /// <summary>The port of the agent's probes, so the proxies must serve the pool at another port.</summary>
    private const int PoolPort = 6378;

    public void Declare() => project.WriteDeployments(topologies.Select(name => (name, name switch
    {
        "twemproxy" => $"topology: {name}\npools: {{ main: {{ port: {PoolPort}, shards: 2, {Small}, {Claims} }} }}",
        "zookeeper" => $"topology: {name}\n{Claims}\nresources: {{ cpu: 10m, memory: 256Mi }}",
        "sentinel" => $"{LinesOf(name)}\nreplicas: 1",
        "cluster" => $"{LinesOf(name)}\nreplicasPerShard: 0",
        _ => LinesOf(name),
    })));

    /// <summary>Changes a setting of every deployment.</summary>
    public void Set(string path, string? yaml)
    {
        foreach (var name in topologies)
            project.Set($"{name}.{path}", yaml);
    }

    public Task WriteKeysAsync() => PollEachKeyAsync((client, key) => client.TrySetAsync(key, "kept"));

    /// <summary>Waits for answers, because a Service reaches a ready pod a moment later.</summary>
    public Task HasKeysAsync() => PollEachKeyAsync(async (client, key) =>
    {
        var value = await client.TryGetAsync(key);
        Assert.True(value is null or "kept", $"{key} is lost");
        return value is not null;
    });

    /// <summary>Runs an operation while clients write, and reads all keys back.</summary>
    public async Task LosesNoWriteAsync(Func<Task> operation)
    {
        var targets = await Task.WhenAll(topologies.Select(TargetAsync));
        var writers = targets.Select(target => new NodeWriters(target, [Lab.Nodes[0]])).ToList();
        try
        {
            await Task.WhenAll(writers.Select(writer => writer.GoOnAsync(Poll.Healing)));
            await operation();
            await Task.WhenAll(writers.Select(writer => writer.GoOnAsync(Poll.Healing)));
            await Assert.AllAsync(writers, async writer => Assert.Empty(await writer.FindLostAsync()));
            await HasKeysAsync();
        }
        finally
        {
            foreach (var writer in writers)
                await writer.DisposeAsync();
        }
    }

    private async Task PollEachKeyAsync(Func<IWorkloadClient, string, Task<bool>> condition)
    {
        foreach (var target in await Task.WhenAll(topologies.Select(TargetAsync)))
        {
            await using var client = target.CreateClient(null);
            foreach (var key in target.HashTags.Select(tag => $"{{{tag}}}{target.Name}"))
                await Poll.UntilAsync(() => condition(client, key), Poll.Healing, () => $"an answer about {key}");
        }
    }

    private Task<WriteTarget> TargetAsync(string name) => name switch
    {
        "twemproxy" => WriteTarget.PoolAsync(project, name, PoolPort),
        "zookeeper" => WriteTarget.ZookeeperAsync(project, name),
        "cluster" => WriteTarget.ClusterAsync(project, name),
        _ when HasTls(name) => WriteTarget.SecureServiceAsync(project, name),
        _ => WriteTarget.ServiceAsync(project, name),
    };

    private bool HasTls(string name) =>
        new StackText(File.ReadAllText(project.StackFile)).Find($"{name}.tls") is not null;
}
