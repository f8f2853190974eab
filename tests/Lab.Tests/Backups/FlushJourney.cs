using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Backups;

/// <summary>The undo of a flush after a history, on a single server with backups and a pool of two shards.</summary>
public sealed class FlushJourney(Journey.State state) : Journey(state)
{
    private const string Pod = "single-0";

    [Step]
    public async Task Restore_RoutineFlushThenBackupThenFlushAll_AsksAndBringsBackTheNewestValues()
    {
        await Project.RedisAsync(Pod, "SET k old");
        await Project.RedisAsync(Pod, "-n 1 SET cached 1");
        await Project.RedisAsync(Pod, "-n 1 FLUSHDB");
        await UntilStatusSaysAsync("atabase 1 was flushed");
        await Project.RedisAsync(Pod, "MSET k new later 1");
        (await Project.RunAsync("backup run", "single")).Succeeded();
        // No spelling hides a flush.
        await Project.RedisAsync(Pod, "fLUSHALL");
        await UntilStatusSaysAsync("atabase 0 was flushed");

        var open = (await RestoreAsync("single", "--before-flush")).Refused("with about 2 keys", "has 2 keys");
        (await RestoreAsync("single", "--before-flush", open.Flushes[^1])).Succeeded().Says("restored 2 keys");

        Assert.Equal("new", await GetAsync("k"));
        (await Project.RunAsync("status")).Says("atabase 1 was flushed");
        (await RestoreAsync("single", "--forget-flush")).Succeeded();
    }

    [Step]
    public async Task Restore_ServerIsAway_WaitsForIt_AndThenUsesOneAofForEachDatabase()
    {
        await Project.RedisAsync(Pod, "-n 2 SET other 1");
        await Project.RedisAsync(Pod, "-n 2 FLUSHDB");
        await Project.RedisAsync(Pod, "SET k newest");
        await Project.RedisAsync(Pod, "FLUSHALL");
        await UntilStatusSaysAsync("atabase 0 was flushed");
        await Project.KubectlAsync("scale", "statefulset/single", "--replicas=0");
        await Project.KubectlAsync("wait", "--for=delete", $"pod/{Pod}", "--timeout=2m");

        (await RestoreAsync("single")).Refused("can't be asked for a flush");
        (await RestoreAsync("single", "--before-flush")).Refused("can't be asked for a flush");

        await Project.KubectlAsync("scale", "statefulset/single", "--replicas=1");
        await Project.WaitUntilReadyAsync(Pod);
        (await RestoreAsync("single", "--before-flush")).Succeeded();
        Assert.Equal("newest", await GetAsync("k"));
        Assert.Equal("1", (await Project.RedisAsync(Pod, "-n 2 GET other")).Trim());
        Assert.DoesNotContain("RI7060", (await Project.RunAsync("status")).Output);
    }

    [Step]
    public async Task Up_ScaleInOfAFlushedShard_NeedsAConsentThatCoversLaterFlushes()
    {
        const string Leaving = "cache-main-1";
        await Project.RedisAsync(Leaving, "SET k 1");
        await Project.RedisAsync(Leaving, "FLUSHALL");
        await UntilStatusSaysAsync($"RI7060 {Leaving}");
        (await Project.RunAsync("destroy", "--preview-only")).Succeeded().Says("In cache, database 0 was flushed");
        Project.Set("cache.pools.main.shards", "1");

        (await Project.UpAsync()).Failed("RI7060");
        (await RestoreAsync("cache")).Refused($"{Leaving} keeps a flush", "Declare the previous size");
        var refusal = (await Project.RunAsync("preview")).Failed("RI7060", Leaving);
        await Project.RedisAsync(Leaving, "SET k 1");
        await Project.RedisAsync(Leaving, "FLUSHALL");
        Project.Set("cache.pools.main.allowDataLoss", $"[{refusal.Consent}]");

        (await Project.RunAsync("preview", "--fail-on", "data-loss")).Failed("data-loss");
        (await Project.UpAsync()).Succeeded();
    }

    protected override async Task DeployAsync()
    {
        var never = $"schedule: {BackupLab.InTwelveHours}, testSchedule: {BackupLab.InTwelveHours}";
        var pool = $"pools: {{ main: {{ shards: 2, {Small}, {Claims} }} }}";
        await Project.CreateClaimAsync("backups");
        Project.WriteDeployments(
            ("single", $"{LinesOf("standalone")}\nbackups: {{ to: {{ claim: {{ name: backups }} }}, {never} }}"),
            ("cache", $"topology: twemproxy\nproxy: {{ replicas: 1 }}\n{pool}"));
        (await Project.UpAsync()).Succeeded();
    }

    private async Task<string> GetAsync(string key) => (await Project.RedisAsync(Pod, $"GET {key}")).Trim();

    private Task<CliResult> RestoreAsync(params string[] words) => Project.RunAsync("restore", [.. words, "--yes"]);

    private Task UntilStatusSaysAsync(string text) => Poll.UntilAsync(
        async () => (await Project.RunAsync("status")).Output.Contains(text), Poll.Healing, () => $"the note {text}");
}
