using RedisInfra.Redis.Resp;

namespace Lab.Tests;

/// <summary>
/// The lab test of .ci/run: one stack with all five topologies, set up as in production. While clients write, each
/// topology loses a pod and is changed, and a backup is restored. No acknowledged write may be lost.
/// </summary>
[Trait("Category", "Default")]
public sealed class OverviewTests : ProjectFixture
{
    private const string Resources = "resources: { cpu: 20m, memory: 128Mi }";
    private const string Storage = "storage: { claims: { size: 100Mi } }";

    /// <summary>Rules for an application. The default user is off, so clients need these.</summary>
    private const string AppRules = "~app:* &app.* +@read +@write +@connection +@transaction -@dangerous -@scripting";
    private const string ClusterRules = "+cluster|nodes +cluster|slots +cluster|shards";

    [LabFact]
    public Task AllTopologies_LoseAPodAndAreChanged_LoseNoWrite() => RunAsync(settings: "");

    internal async Task RunAsync(string settings)
    {
        await Project.CreateClaimAsync("backups");
        Project.WriteDeployments(Stack(settings, isGrown: false));
        (await Project.RunAsync("up", "--yes")).Succeeded();

        await using var applications =
            await Applications.InsideAsync(Project, "orders", "sessions", "counters", "cache/main");
        await using var zookeeper = await ConnectToZookeeperAsync();
        await zookeeper.CreateAsync("/kept", "yes");
        await using var zookeeperWriter = await ZookeeperWorkload.StartAsync(await ConnectToZookeeperAsync());
        await ClientsGoOnAsync();

        // The fault. These pods have a master of each Redis deployment. All recover without an update.
        var clusterMaster = (await new LiveCluster(Project, "orders").ShardAsync(0)).Master;
        await Project.ReplacePodsAsync(clusterMaster, "sessions-0", "counters-0", "cache-main-0", "locks-0");
        await ClientsGoOnAsync();
        await Project.WaitUntilHealthyAsync();

        // The backup. The keys a, b and c are in different shards.
        foreach (var key in "abc")
            await Project.RedisAsync("orders-0-0", $"-c SET {key} saved-{key}");
        (await Project.RunAsync("backup", "run")).Succeeded();

        // The change, together with the restore of that backup into a new deployment.
        Project.WriteDeployments($"{Stack(settings, isGrown: true)}\n{RestoredServer}\n  {settings}");
        (await Project.UpAsync()).Succeeded();
        await ClientsGoOnAsync();

        await applications.HaveLostNothingAsync();
        var lastWrite = await zookeeperWriter.StopAsync();
        Assert.Equal($"{lastWrite}", await zookeeper.ReadAsync(ZookeeperWorkload.Path));
        Assert.Equal("yes", await zookeeper.ReadAsync("/kept"));
        Assert.Equal("saved-a\nsaved-b\nsaved-c", await Project.RedisAsync("restored-0", "MGET a b c"));

        // The new members have keys, and the exporters know them.
        await Project.HasKeysInMetricsAsync("orders", "orders-3-0");
        await Project.HasKeysInMetricsAsync("sessions", "sessions-2");
        await Project.HasKeysInMetricsAsync("counters", "counters-0");
        await Project.HasKeysInMetricsAsync("cache", "cache-main-2");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        Task ClientsGoOnAsync() => Task.WhenAll(applications.GoOnAsync(), zookeeperWriter.GoesOnAsync(Poll.Healing));
    }

    /// <summary>
    /// twemproxy and ZooKeeper have no users. The lab's ZooKeeper has no Prometheus provider, and so no monitoring.
    /// </summary>
    /// <param name="settings">A line that each Redis deployment has in addition.</param>
    /// <param name="isGrown">Whether each deployment has another shard, another replica or more memory.</param>
    private static string Stack(string settings, bool isGrown) => $$"""
        orders:
          topology: cluster
          shards: {{(isGrown ? 4 : 3)}}
          tls: {}
          monitoring: {}
          {{settings}}
          defaultUser: false
          users: [ { name: app, rules: "{{AppRules}} {{ClusterRules}}" } ]
          backups:
            to: { claim: { name: backups } }
            schedule: {{BackupLab.InTwelveHours}}
            testSchedule: {{BackupLab.InTwelveHours}}
          {{Resources}}
          {{Storage}}
        sessions:
          topology: sentinel
          replicas: {{(isGrown ? 2 : 1)}}
          tls: {}
          monitoring: {}
          {{settings}}
          defaultUser: false
          users: [ { name: app, rules: "{{AppRules}}" } ]
          {{Resources}}
          {{Storage}}
        counters:
          topology: standalone
          tls: {}
          monitoring: {}
          {{settings}}
          defaultUser: false
          users: [ { name: app, rules: "{{AppRules}}" } ]
          resources: { cpu: 20m, memory: {{(isGrown ? 160 : 128)}}Mi }
          {{Storage}}
        cache:
          topology: twemproxy
          tls: {}
          monitoring: {}
          {{settings}}
          proxy: { {{Resources}} }
          pools:
            main:
              shards: {{(isGrown ? 3 : 2)}}
              {{Resources}}
              {{Storage}}
        locks:
          topology: zookeeper
          tls: {}
          resources: { cpu: 20m, memory: {{(isGrown ? 288 : 256)}}Mi }
          {{Storage}}
        """;

    private static string RestoredServer => $$"""
        restored:
          topology: standalone
          restore: { from: { claim: { name: backups, folder: orders } }, backup: latest }
          {{Resources}}
          {{Storage}}
        """;

    private async Task<ZookeeperClient> ConnectToZookeeperAsync()
    {
        var tls = new TlsSettings { CaCertificate = await Project.OutputAsync("caCertificates", "locks") };
        return new ZookeeperClient(await Project.AddressAsync("locks"), (tls, $"locks.{Project.Namespace}.svc"));
    }
}
