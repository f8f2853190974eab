namespace Lab.Tests.Walk;

/// <summary>
/// What the walk does with each setting. Flags and choices need no entry. A pattern is a setting's path, without its
/// pool, and may have asterisks and begin with a topology. The first pattern that matches counts.
/// </summary>
internal static class SettingValues
{
    private const string Pvcs = "{ claims: { size: 100Mi } }";
    private const string Nfs = "{ nfs: { server: 10.250.0.2, path: /export/$NAMESPACE } }";
    private const string Ephemeral = "{ ephemeral: {} }";
    private const string RulesOfDefault = "[{ name: default, rules: '&* +@all ~*' }]";

    /// <summary>Once a year, so that backups only run when the walk draws them.</summary>
    private const string Rarely = "'0 0 1 7 *'";

    private static readonly (string Pattern, string[] Values)[] s_sizes =
    [
        ("cluster:shards", ["3", "4", "5"]),
        ("twemproxy:shards", ["1", "2", "3", "5"]),
        ("replicasPerShard", ["0", "1", "2"]),
        ("replicas", ["1", "2", "3"]),
        ("sentinels", ["3", "5"]),
        ("servers", ["1", "3", "5"]),
        ("proxy.replicas", ["1", "2"]),
        ("weights", ["{ 0: 2 }", "{ 0: 3 }"]),
        ("zookeeper:resources.memory", ["256Mi", "320Mi"]),
        ("*esources.memory", ["128Mi", "160Mi"]),
        ("*esources.cpu", ["10m", "20m"]),
        ("*esources.cpuLimit", ["'1'", "'2'"]),
        ("maxMemoryPercent", ["20", "30"]),
        ("heapPercent", ["50", "70"]),
    ];

    private static readonly (string Pattern, string[] Values)[] s_storageAndBackups =
    [
        // Only on ephemeral storage does every pod that is deleted by mistake lose its keys.
        ("storage", [Ephemeral, Ephemeral, Pvcs, Nfs]),
        ("logStorage", [Pvcs]),
        ("*.claims.size", ["100Mi", "200Mi", "300Mi"]),
        ("*.claims.storageClass", ["lab", "lab-movable"]),
        ("*.nfs.server", ["10.250.0.3"]),
        ("*.nfs.path", ["/export/$NAMESPACE/other"]),
        ("*.nfs.size", ["1Gi", "2Gi"]),
        ("*.nfs.mountOptions", ["[hard, noatime]"]),
        ("*.ephemeral.sizeLimit", ["1Gi", "2Gi"]),
        ("persistence.snapshots", ["true", "false", "[{ after: 1m, changes: 1 }]"]),
        ("backups", [$"{{ to: {{ claim: {{ name: backups }} }}, schedule: {Rarely}, testSchedule: {Rarely} }}"]),
        ("backups.to.claim.folder", ["first", "second"]),
        ("backups.*chedule", ["'0 1 1 7 *'"]),
        ("backups.keep.*", ["1", "2"]),
        ("backups.timeout", ["10m"]),
        ("backups.scratchSize", ["1Gi"]),
        ("backups.scratchLimit", ["1Gi"]),
    ];

    private static readonly (string Pattern, string[] Values)[] s_loginsAndNetwork =
    [
        ("password", ["$RANDOM"]),
        ("previousPassword", ["$RANDOM"]),
        ("sentinelPassword", ["$RANDOM"]),
        ("passwordSecret", ["{ name: password, key: value }", "{ name: password, key: value, revision: $RANDOM }"]),
        ("twemproxy:users", [RulesOfDefault]),
        ("*sers", [
            "[{ name: app }]", "[{ name: app, password: $RANDOM }, { name: other }]", RulesOfDefault,
            "[{ name: app, passwordSecret: { name: password, key: value, revision: $RANDOM } }]",
        ]),
        ("*evision", ["$RANDOM"]),
        ("zookeeper:tls", ["{ plainText: true }"]),
        ("tls", ["{}", "{ plainText: true }"]),
        ("tls.names", ["[redis.example]"]),
        ("tls.validity", ["90d", "365d"]),
        ("*ervice.type", ["ClusterIP", "NodePort"]),
        ("*ervice.ipFamilyPolicy", ["SingleStack", "PreferDualStack"]),
        ("*ervice.clientAffinity", ["1h"]),
        ("serverServices.type", ["ClusterIP", "NodePort"]),
        ("external", ["{ type: NodePort, host: 10.250.0.11, firstNodePort: 31200 }"]),
        ("external.host", ["10.250.0.11", "10.250.0.12"]),
        ("external.firstNodePort", ["31200", "31400"]),
        ("serviceAliases", ["[alias]"]),
        ("metricsClients", ["[{ namespace: monitoring }]"]),
        ("port", ["22121", "22122"]),
        ("proxy.statsPort", ["22223"]),
    ];

    private static readonly (string Pattern, string[] Values)[] s_behavior =
    [
        ("name", ["other"]),
        ("masterName", ["mymaster"]),
        ("zookeeper:config", ["{ maxClientCnxns: '200' }"]),
        ("quorum", ["2"]),
        ("minReplicasToWrite", ["0", "1"]),
        ("maxUnavailable", ["1", "2"]),
        ("nodeTimeout", ["10s", "20s"]),
        ("downAfter", ["8s", "10s"]),
        ("failoverTimeout", ["30s"]),
        ("agent.hangTimeout", ["2m"]),
        ("hashTag", ["'{}'", "'[]'", "''"]),
        ("onRingChange", ["move", "refuse"]),
        ("timeout", ["1s", "2s"]),
        ("proxy.mbufBytes", ["8192"]),
        ("monitoring", ["{}"]),
        ("monitoring.interval", ["10s"]),
        ("monitoring.disabledAlerts", ["[RedisFailover]", "[RedisNotScraped, ZookeeperSlow]"]),
        ("monitoring.alertLabels", ["{ team: shop }"]),
        ("monitoring.namespace", ["$NAMESPACE"]),
    ];

    private static readonly (string Pattern, string[] Values)[] s_pods =
    [
        ("*abels", ["{ team: shop }", "{ team: search, tier: data }"]),
        ("pod.annotations", ["{ example.org/owner: shop }", "{ redisinfra.io/restart: once }"]),
        ("*nnotations", ["{ example.org/owner: shop }"]),
        ("pod.pullPolicy", ["IfNotPresent", "Always"]),
        ("pod.nodeSelector", ["{ kubernetes.io/os: linux }"]),
        ("pod.tolerations", ["[{ key: dedicated, operator: Exists }]"]),
        ("pod.userId", ["999", "1000"]),
        ("pod.groupId", ["999", "1000"]),
        ("pod.serviceAccount", ["default"]),
        ("pod.gracePeriod", ["3m"]),
        ("pod.startTimeout", ["3m"]),
        ("pod.env", ["[{ name: TEAM, value: shop }]"]),
        ("pod.volumes", ["[{ name: scratch, emptyDir: {} }]"]),
        ("placement.topologyKey", ["topology.kubernetes.io/zone"]),
    ];

    /// <summary>Values in YAML. The walk fills in $NAMESPACE, and a new random string for $RANDOM.</summary>
    public static IReadOnlyList<(string Pattern, string[] Values)> Drawn { get; } =
        [.. s_sizes, .. s_storageAndBackups, .. s_loginsAndNetwork, .. s_behavior, .. s_pods];

    /// <summary>The settings that the walk never changes. These patterns come before those with values.</summary>
    public static IReadOnlyList<(string Reason, string[] Patterns)> LeftOut { get; } =
    [
        ("docs/data-loss.md names this loss", ["allowDataLoss", "cache", "unsupportedConfig", "eject*"]),
        ("It needs a second deployment", ["takeover", "keepServices", "restore"]),
        ("It would leave the walk's namespace", ["namespace", "clusterDomain"]),
        ("It would lock the walk's client out", ["clients", "tls.clientCertificates", "zookeeper:tls.plainText"]),
        ("Three nodes can't give every size a safe placement", ["placement.faultTolerance", "placement.spread"]),
        ("The lab only has one image of each program", ["*mage", "modules", "pod.pullSecrets", "metrics"]),
        ("The lab has no cloud, and no operator", [
            "*.internalLoadBalancer", "external.type", "backups.to.s3", "backups.to.gcs", "backups.to.azure",
            "*.loadBalancerClass", "tls.issuer.*", "monitoring.required",
        ]),
        ("It names an object or a port that would have to exist, or be free", [
            "passwordSecret.*", "*ecretName", "backups.keyFingerprint", "backups.to.nfs", "backups.to.claim.name",
            "backups.scratchStorageClass", "pod.priorityClass", "pod.runtimeClass", "*.nodePort", "*.nodePorts",
            "*.nfs.pvcName",
        ]),
        ("Kubernetes gets it unchanged, like pod.env and pod.tolerations", [
            "pod.affinity", "pod.sidecars", "pod.initContainers", "pod.volumeMounts", "placement.topologySpread",
        ]),
    ];
}
