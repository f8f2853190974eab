using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/from-twemproxy.md, for a pool that was set up by hand.</summary>
public sealed class TwemproxySourceTests(ITestOutputHelper output) : TakeoverLab(output)
{
    /// <summary>The pool listens at the port that Sentinels usually have.</summary>
    private const int Port = 26379;

    [LabFact]
    public async Task Twemproxy_ByItsFile_IsTakenOver()
    {
        await StartShardsAsync();
        await StartProxyAsync();
        var keys = new ManyKeys(Project, new() { Login = new(null, Chart.Password) });
        await keys.FillAsync(await Project.AddressAsync("twemproxy"), Port, 20_000, isProxy: true);
        var before = await keys.DigestAsync("app=shard");
        await StartClientsAsync($"twemproxy:{Port},proxy=Twemproxy,password={Chart.Password}");

        Project.WriteDeployment("orders", $$"""
            {{OpenPool(3)}}
            passwordSecret: { name: shard, key: password }
            aliases: [ twemproxy ]
            takeOver: { nutcrackerFile: nutcracker.yml, {{LongPause}} }
            """);
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await keys.DigestAsync(CliProject.MemberLabels("orders")));
    }

    private async Task StartShardsAsync()
    {
        await Project.ApplyAsync($$"""
            apiVersion: v1
            kind: Secret
            metadata: { name: shard }
            stringData: { password: {{Chart.Password}} }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: shard }
            spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: shard }, ports: [ port: 6379 ] }
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: shard }
            spec:
              replicas: 2
              serviceName: shard
              podManagementPolicy: Parallel
              selector: { matchLabels: { app: shard } }
              template:
                metadata: { labels: { app: shard } }
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: redis
                      image: {{Lab.OldRedisImage}}
                      command: [ redis-server, --dir, /tmp, --save, "", --requirepass, $(PASSWORD) ]
                      env: [ { name: PASSWORD, valueFrom: { secretKeyRef: { name: shard, key: password } } } ]
                      ports: [ { name: redis, containerPort: 6379 } ]
                      readinessProbe: { tcpSocket: { port: redis }, periodSeconds: 3 }
            """);
        await Project.WaitUntilReadyAsync("shard-0", "shard-1");
    }

    private async Task StartProxyAsync()
    {
        var config = $"""
            alpha:
              listen: 0.0.0.0:{Port}
              redis: true
              redis_auth: {Chart.Password}
              servers:
               - shard-0.shard.{Project.Namespace}.svc.cluster.local:6379:1 one
               - shard-1.shard.{Project.Namespace}.svc.cluster.local:6379:2 two
            """;
        await File.WriteAllTextAsync(Path.Combine(Project.Folder, "nutcracker.yml"), config);
        await Project.KubectlAsync(
            "create", "deployment", "twemproxy", $"--image={Lab.TwemproxyImage}", "--", "sh", "-c",
            $"echo '{config}' > /tmp/n.yml; exec nutcracker -c /tmp/n.yml -o /tmp/log");
        await Project.KubectlAsync("expose", "deployment", "twemproxy", $"--port={Port}");
        await Project.KubectlAsync("rollout", "status", "deployment/twemproxy");
    }
}
