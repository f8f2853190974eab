using System.Diagnostics;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Upgrades;

/// <summary>
/// The promises of docs/reference/compatibility.md, for what the <see cref="Baseline"/> has deployed: a Redis Cluster
/// with a user and a backup, a Sentinel set with TLS and a kept flush, a pool on NFS, ZooKeeper, and a stopped server.
/// </summary>
[Collection(WholeLabCollection.Name)]
public sealed class UpgradeJourney(Journey.State state) : Journey(state)
{
    private static readonly string[] s_sentinelMembers = ["sentinel-0", "sentinel-1"];

    private SmallStack Running => new(Project, "cluster", "sentinel", "twemproxy", "zookeeper");

    private SmallStack Stopped => new(Project, "standalone");

    [BaselineStep]
    public async Task Up_FromTheBaseline_KeepsEverything_AndTheOldCopiesRestore()
    {
        var before = await ReadLastingAsync();
        Project.Tool = CliRun.Launcher;
        (await Project.RunAsync("status")).Succeeded().Says("RI7060 sentinel-");
        (await StatusWithoutStackAsync()).Succeeded().Says("RI7060 sentinel-");

        await UpgradesAsync(CliRun.Launcher);

        Assert.Empty(before.Except(await ReadLastingAsync()));
        await UserReadsAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        (await Project.RunAsync("status")).Succeeded();
        await FlushRestoresAsync();
        await BackupRestoresAsync();
    }

    [BaselineStep]
    public async Task Up_BackToTheBaseline_KeepsEverything()
    {
        var before = await ReadLastingAsync();
        Project.Tool = CliRun.Launcher;
        Project.Set("standalone.stopped", null);
        (await Project.UpAsync()).Succeeded();
        await Stopped.HasKeysAsync();

        await UpgradesAsync(Owned<BaselineCopy>().Tool);

        Assert.Empty(before.Except(await ReadLastingAsync()));
        await Stopped.HasKeysAsync();
        (await Project.RunAsync("status")).Succeeded();
    }

    protected override async Task DeployAsync()
    {
        var baseline = Project.Own(new BaselineCopy());
        await baseline.CheckOutAsync();
        Project.Tool = baseline.Tool;
        await DeclareAsync();
        (await Project.UpAsync()).Succeeded();

        await Running.WriteKeysAsync();
        await Stopped.WriteKeysAsync();
        await Project.RedisAsync("cluster-0-0", "-c SET backed-up yes");
        (await Project.RunAsync("backup run", "cluster")).Succeeded();
        await KeepFlushAsync();
        Project.Set("standalone.stopped", "true");
        (await Project.UpAsync()).Succeeded();

        foreach (var member in new[] { "sentinel-0", "cluster-0-0", "zookeeper-0" })
            await RecordVolumeAsync(member, await Project.VolumeAsync(member));
        await RecordVolumeAsync("twemproxy-main-0", Path.Combine(Project.NfsFolder, "twemproxy-main-0"));
    }

    /// <summary>StoredVolumeTests opens these samples.</summary>
    private static Task RecordVolumeAsync(string member, string folder) =>
        Baseline.RecordFileAsync($"volumes/{member}.tar.gz", async path =>
        {
            var tar = await Process.RunAndCaptureTextAsync("tar", ["-czf", path, "--numeric-owner", "-C", folder, "."]);
            Assert.True(tar.ExitStatus.ExitCode == 0, tar.StandardError);
        });

    private async Task DeclareAsync()
    {
        var never = $"schedule: {BackupLab.InTwelveHours}, testSchedule: {BackupLab.InTwelveHours}";
        await Project.CreateClaimAsync("backups");
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;

        new SmallStack(Project, "cluster", "sentinel", "twemproxy", "zookeeper", "standalone").Declare();
        Project.Set("cluster.replicasPerShard", null);
        Project.Set("cluster.placement", null);
        Project.Set("cluster.users", "[{ name: app }]");
        Project.Set("cluster.backups", $"{{ to: {{ claim: {{ name: backups }} }}, {never} }}");
        Project.Set("sentinel.tls", "{}");
        Project.Set(
            "twemproxy.pools.main.storage", $"{{ nfs: {{ server: 10.250.0.2, path: /export/{Project.Namespace} }} }}");
    }

    private async Task KeepFlushAsync()
    {
        var master = await FindSentinelMasterAsync();
        await Project.RedisAsync(master, "-n 1 SET flushed yes");
        await Project.RedisAsync(master, "-n 1 FLUSHDB");
        await Poll.UntilAsync(
            async () => (await Project.RunAsync("status")).Output.Contains("RI7060"), Poll.Healing, () => "its note");
    }

    private async Task<string> FindSentinelMasterAsync()
    {
        var roles = await Task.WhenAll(s_sentinelMembers.Select(pod => Project.RedisAsync(pod, "ROLE")));
        return Assert.Single(s_sentinelMembers.Where((_, index) => roles[index].StartsWith("master")));
    }

    /// <summary>Runs one <c>up</c> under writing clients. Pods only restart if its preview announces that.</summary>
    private async Task UpgradesAsync(string tool)
    {
        Project.Tool = tool;
        var pods = await Project.PodStartsAsync(AgentRestarts.InStatefulSet);
        CliResult up = null!;

        await AgentRestarts.NoneDuringAsync(
            Project, Running.LosesNoWriteAsync(async () => up = (await Project.RunAsync("up", "--yes")).Succeeded()));

        if (pods != await Project.PodStartsAsync(AgentRestarts.InStatefulSet))
            up.Says("restart: ");
    }

    /// <summary>The values of the applications' Secrets, and the identities of the objects that must stay.</summary>
    private async Task<List<string>> ReadLastingAsync()
    {
        string[] kinds = ["PersistentVolumeClaim/", "Service/", "StatefulSet/"];
        var objects =
            from found in await Project.ObjectsAsync()
            where kinds.Any(found.Key.StartsWith)
            select $"{found.Key} {found.Value.Uid}";
        var values =
            from secret in await Project.ListAsync("Secret")
            where secret.Name().Split('-')[1] is "auth" or "users" or "binding" or "generated" or "tls"
            from entry in secret.SecretTexts()
            select $"{secret.Name()} {secret.Uid()} {entry}";
        return [.. objects, .. values, .. await Project.NfsVolumesAsync()];
    }

    private async Task<CliResult> StatusWithoutStackAsync()
    {
        await using var status = new CliRun(
            CliRun.Launcher, ["status", "--namespace", Project.Namespace], Project.Environment);
        return await status.EndAsync(CliProject.Limit);
    }

    private async Task UserReadsAsync()
    {
        var address = await Project.AddressAsync("cluster");
        var password = await Project.SecretAsync("cluster-binding-app", "password");
        await using var client = new NodeRedisClient(moved => RespConnection.ConnectAsync(
            NodeNetwork.OptionsFor(node: null, moved?.Host ?? address, 6379, password) with { User = "app" }));

        Assert.Equal("yes", await client.TryGetAsync("backed-up"));
    }

    private async Task FlushRestoresAsync()
    {
        (await Project.RunAsync("restore", "sentinel", "--before-flush", "--yes")).Succeeded();

        Assert.Equal("yes", (await Project.RedisAsync(await FindSentinelMasterAsync(), "-n 1 GET flushed")).Trim());
    }

    private async Task BackupRestoresAsync()
    {
        Assert.Equal("1", (await Project.RedisAsync("cluster-0-0", "-c DEL backed-up")).Trim());

        (await Project.RunAsync("restore", "cluster", "--yes")).Succeeded();

        await UserReadsAsync();
    }
}
