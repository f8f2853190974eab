using System.Globalization;
using Pulumi;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>
/// Declares the Secrets of an ensemble: zoo.cfg without the list of servers, and two Secrets that a server without data
/// needs in order to start.
/// </summary>
internal static class ZookeeperConfig
{
    /// <summary>
    /// The start script of a server and the settings of its logging, by file name. Images with ZooKeeper 3.8 or newer
    /// read logback.xml, and would log every detail without it. Older images and Debian's package read
    /// log4j.properties.
    /// </summary>
    public static IReadOnlyDictionary<string, string> Scripts { get; } = PodScripts.Load("Zookeeper/scripts");

    private const long BytesPerMebibyte = 1024 * 1024;

    public static VersionedConfig Create(ZookeeperScope scope) => VersionedConfig.Create(
        scope, scope.Name, scope.Selector, "zoo.cfg", Render(scope), Scripts);

    /// <summary>
    /// The Secret with the declared number of servers. Its name never changes, so that a different number restarts
    /// no pod. It waits for the drain, because agents neither ask nor admit a server with a higher id.
    /// </summary>
    public static PodFiles DeclareSizeSecret(ZookeeperScope scope, Drain drain) => PodFiles.DeclareMutable(
        scope, "ensemble", new(scope.EnsembleName, scope.LabelsOf("ensemble")),
        new() { [PodLayout.Servers] = scope.Args.Servers.ToString(CultureInfo.InvariantCulture) }, drain);

    /// <summary>
    /// The Secret that marks the ensemble as formed. From then on, a server with an empty volume has lost its data and
    /// copies it from the others. Such a server never starts a new ensemble. The Secret has the number of servers that
    /// have been ready together, so a server with a higher id knows that it is joining, whatever its files say.
    /// </summary>
    public static PodFiles DeclareFoundedSecret(ZookeeperScope scope, Resource servers)
    {
        // On ephemeral storage, no server has data to wait for after a stop, or after the only pod was replaced.
        var losesAllPods = scope.Args.Stopped || scope.Args.Servers == 1;
        var startsAnew = losesAllPods && scope.Args.Storage is RedisStorage.Ephemeral;
        var formedSize = startsAnew ? 0 : scope.Args.Servers;
        return PodFiles.DeclareMutable(
            scope, "founded", new(scope.FoundedName, scope.LabelsOf("ensemble")),
            new() { [PodLayout.Founded] = formedSize.ToString(CultureInfo.InvariantCulture) }, servers);
    }

    /// <summary>
    /// The declared settings that the data check compares with the servers' data before they restart.
    /// </summary>
    public static Output<DataCheckSpec> CheckOf(ZookeeperEnsembleArgs args) => Output
        .Tuple(args.Image.ToOutput(), args.EffectiveResources.Memory.ToOutput())
        .Apply(pair => new DataCheckSpec(pair.Item1, pair.Item2.Bytes)
        {
            AllowDataLoss = Inputs.AllowedLosses(args.AllowDataLoss) ?? "",
        });

    /// <summary>The heap in MiB.</summary>
    public static Output<string> HeapMebibytes(ZookeeperEnsembleArgs args) => args.EffectiveResources.Memory.Apply(
        memory => (memory.Bytes / BytesPerMebibyte * args.HeapPercent / 100).ToString(CultureInfo.InvariantCulture));

    private static Output<string> Render(ZookeeperScope scope)
    {
        var ours = FixedSettings + ZookeeperTls.Lines(scope.Args.Tls) + (scope.HasMetrics ? MetricsLines : "");
        // The namespace is known when all inputs are accepted, so refused settings are never rendered.
        return Inputs.Text(scope.Args.Config).After(scope.Namespace)
            .Apply(declared => declared.Length == 0 ? ours : $"{ours}{declared}\n");
    }

    private static string MetricsLines =>
        "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n"
        + string.Create(CultureInfo.InvariantCulture, $"metricsProvider.httpPort={ZookeeperDefaults.MetricsPort}\n");

    private const string FixedSettings = """
        # Separate volumes for snapshots and the transaction log, because every write waits for the log.
        dataDir=/data
        dataLogDir=/log
        tickTime=2000
        initLimit=10
        syncLimit=5
        # Without this, old snapshots and logs would fill the disk.
        autopurge.snapRetainCount=3
        autopurge.purgeInterval=1
        # The voting servers are changed in the running ensemble, which starts with one.
        reconfigEnabled=true
        standaloneEnabled=false
        # The name of a pod resolves only some time after its start. The server must listen before that.
        quorumListenOnAllIPs=true
        # A server without data must not vote until it has copied the data.
        db.autocreate=false
        4lw.commands.whitelist=srvr,mntr,ruok,conf
        admin.enableServer=false

        """;
}
