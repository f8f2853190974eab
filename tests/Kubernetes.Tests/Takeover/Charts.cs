namespace Kubernetes.Tests.Takeover;

/// <summary>
/// Installations with the names, ports, Secrets and disabled commands of Bitnami's charts for the release "r", and a
/// twemproxy that was set up by hand. They have the lab's images.
/// </summary>
internal sealed class Charts(CliProject project)
{
    public const string Password = "tEnLetters", Selector = "app.kubernetes.io/instance=r";
    public const string Login = "passwordSecret: { name: r-redis, key: redis-password }";

    private const string Labels = "app.kubernetes.io/instance: r, app.kubernetes.io/name: redis";
    private const string Redis = "{ name: tcp-redis, port: 6379, targetPort: redis }";

    private const string Server = "exec redis-server --dir /tmp --save '' --requirepass $REDIS_PASSWORD "
        + "--masterauth $REDIS_PASSWORD --rename-command FLUSHALL '' --rename-command FLUSHDB ''";

    private string Nodes => $"r-redis-headless.{project.Namespace}.svc.cluster.local";

    public Task SingleAsync() => ApplyAsync(
        "r-redis-master", 1, Service("r-redis-master", Redis), Container("redis", 6379, Server));

    /// <summary>As in the chart, pod 0 starts as a master, and each Sentinel makes other masters follow.</summary>
    public async Task SentinelAsync()
    {
        await ApplyAsync(
            "r-redis-node", 3, Service("r-redis", $"{Redis}, {{ name: tcp-sentinel, port: 26379 }}"),
            Container(
                "redis", 6379,
                $"[ $(hostname) = r-redis-node-0 ] || set -- --replicaof r-redis-node-0.{Nodes} 6379; "
                + $"{Server} --replica-announce-ip $(hostname).{Nodes} --repl-diskless-sync-delay 0 $*"),
            Container(
                "redis-sentinel", 26379,
                $"until getent hosts r-redis-node-0.{Nodes}; do sleep 1; done; for line in 'resolve-hostnames yes' "
                + $"'announce-hostnames yes' announce-ip\\ $(hostname).{Nodes} "
                + $"'monitor mymaster r-redis-node-0.{Nodes} 6379 2' 'auth-pass mymaster {Password}'; do "
                + "echo sentinel $line; done > /tmp/s.conf; "
                + $"exec redis-server /tmp/s.conf --sentinel --requirepass {Password}"));
        await Poll.UntilAsync(
            async () => (await CliAsync("r-redis-node-0", "-p 26379 SENTINEL MASTER mymaster"))
                .Contains("num-slaves\n2\nnum-other-sentinels\n2", StringComparison.Ordinal),
            Poll.Healing, () => "the old Sentinels");
    }

    public async Task ClusterAsync()
    {
        await ApplyAsync(
            "r-redis-cluster", 6, Service("r-redis-cluster", Redis),
            Container("redis", 6379, $"{Server} --cluster-enabled yes"));
        var nodes = (await project.PodsAsync(Selector)).Select(pod => $"{pod.Address}:6379");
        await CliAsync(
            "r-redis-cluster-0", $"--cluster create {string.Join(' ', nodes)} --cluster-replicas 1 --cluster-yes");
        foreach (var number in Enumerable.Range(0, 6))
        {
            await Poll.UntilAsync(
                async () => (await CliAsync($"r-redis-cluster-{number}", "CLUSTER INFO")).Contains("state:ok"),
                Poll.Healing, () => "the old cluster");
        }
    }

    /// <summary>Its pool listens at the port that Sentinels usually have.</summary>
    /// <returns>The path of its nutcracker.yml.</returns>
    public async Task<string> TwemproxyAsync()
    {
        var config = $"alpha:\n  listen: 0.0.0.0:26379\n  redis: true\n  redis_auth: {Password}\n  servers:\n"
            + $"   - r-shard-0.{Nodes}:6379:1 one\n   - r-shard-1.{Nodes}:6379:2 two\n";
        await ApplyAsync("r-shard", 2, "", Container("redis", 6379, Server));
        await project.KubectlAsync(
            "create", "deployment", "twemproxy", $"--image={Lab.TwemproxyImage}", "--", "sh", "-c",
            $"printf '{config}' > /tmp/n.yml; exec nutcracker -c /tmp/n.yml -o /tmp/log");
        await project.KubectlAsync("expose", "deployment", "twemproxy", "--port=26379");
        await project.KubectlAsync("rollout", "status", "deployment/twemproxy");
        var file = Path.Combine(Path.GetDirectoryName(project.StackFile)!, "nutcracker.yml");
        await File.WriteAllTextAsync(file, config);
        return file;
    }

    public Task<string> CliAsync(string pod, string words) =>
        project.ShellAsync(pod, $"REDISCLI_AUTH={Password} redis-cli {words}");

    private static string Service(string name, string ports, string more = "") => $$"""
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: {{name}}, labels: { {{Labels}} }, annotations: { meta.helm.sh/release-name: r } }
        spec: { selector: { {{Labels}} }, ports: [ {{ports}} ]{{more}} }
        """;

    private static string Container(string name, int port, string script) => $$"""
        { name: {{name}}, image: {{Lab.OldRedisImage}}, command: [ sh, -c, "{{script.Replace("\\", "\\\\")}}" ],
              ports: [ { name: {{name}}, containerPort: {{port}} } ],
              readinessProbe: { exec: { command: [ redis-cli, -p, "{{port}}", ping ] }, periodSeconds: 3 },
              env: [ { name: REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: r-redis, key: redis-password } } } ] }
        """;

    private async Task ApplyAsync(string workload, int pods, string service, params string[] containers)
    {
        await project.ApplyAsync($$"""
            ---
            { apiVersion: v1, kind: Secret, metadata: { name: r-redis }, stringData: { redis-password: {{Password}} } }
            {{Service("r-redis-headless", Redis, ", clusterIP: None, publishNotReadyAddresses: true")}}
            {{service}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: {{workload}} }
            spec:
              { replicas: {{pods}}, serviceName: r-redis-headless, podManagementPolicy: Parallel,
                selector: { matchLabels: { {{Labels}} } }, template: { metadata: { labels: { {{Labels}} } },
                spec: { terminationGracePeriodSeconds: 1, containers: [ {{string.Join(", ", containers)}} ] } } }
            """);
        await project.KubectlAsync(
            "wait", $"statefulset/{workload}", $"--for=jsonpath={{.status.readyReplicas}}={pods}", "--timeout=3m");
    }
}
