namespace RedisInfra.Bench.Idle;

/// <summary>Pods that <c>bench idle</c> deploys and leaves alone.</summary>
/// <param name="Name">As the table and <c>--only</c> have it.</param>
/// <param name="Deployment">What a stack file says of it; empty for pods that aren't ours.</param>
/// <param name="Probe">Of pods that aren't ours: how the kubelet asks plain Redis servers.</param>
internal sealed record IdleKind(string Name, string Deployment, string Probe = "")
{
    public const string ExecProbes = "exec-probes";
    public const string TcpProbes = "tcp-probes";
    private const string Small = "storage: { claims: { size: 100Mi } }, resources: { cpu: 20m, memory: 128Mi }";

    /// <summary>Those that others are compared with come first.</summary>
    public static IReadOnlyList<IdleKind> All { get; } =
    [
        // As the probes of most charts: a shell, a time limit, redis-cli.
        new(ExecProbes, "", """
            exec: { command: [sh, -c, '[ "$(timeout -s 15 5 redis-cli -h localhost -p 6379 ping)" = PONG ]'] }
            """),
        new(TcpProbes, "", "tcpSocket: { port: 6379 }"),
        new("cluster", $"topology: cluster, shards: 3, replicasPerShard: 1, {Small}"),
        new("sentinel", $"topology: sentinel, replicas: 2, sentinels: 3, {Small}"),
        new("standalone", $"topology: standalone, {Small}"),
        new("twemproxy", $"topology: twemproxy, proxy: {{ replicas: 2 }}, pools: {{ a: {{ shards: 4, {Small} }} }}"),
        new("zookeeper", $"topology: zookeeper, servers: 3, {Small.Replace("128Mi", "256Mi")}"),
    ];

    /// <summary>The stack file. With TLS, because agents need more memory then.</summary>
    public string ToStack(string @namespace) => $$"""
        config:
          kubernetes:namespace: {{@namespace}}
          redis-infra:images: { twemproxy: "docker.io/lab/twemproxy:0.5-debian12" }
          redis-infra:redis:
            idle: { {{Deployment}}, tls: {} }
        """;

    /// <summary>The manifest of six plain Redis servers.</summary>
    public string ToManifest(string image) => $$"""
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: idle }
        spec:
          replicas: 6
          selector: { matchLabels: { app: idle } }
          template:
            metadata: { labels: { app: idle } }
            spec:
              containers:
              - name: redis
                image: {{image}}
                command: [redis-server]
                livenessProbe: &probe
                  periodSeconds: 5
                  timeoutSeconds: 6
                  {{Probe}}
                readinessProbe: *probe
        """;
}
