using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Provider.Tests.Harness.Bags;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>Jobs get the size that their data needs, and a preview shows it.</summary>
public sealed class JobSizeTests
{
    private const long Gibibyte = 1L << 30;

    private static readonly Urn s_backups = new("urn:pulumi:dev::redis::redisinfra:index:BackupCheck::backups");
    private static readonly Urn s_check = new("urn:pulumi:dev::redis::redisinfra:index:DataImportCheck::check");
    private static readonly Urn s_restore = new("urn:pulumi:dev::redis::redisinfra:index:DataImport::restore");

    private static readonly RestorePlan s_plan =
        new("backup one", TimeSpan.FromHours(4), 26 * Gibibyte) { Id = "one", FileBytes = 60 * Gibibyte };

    private static readonly BackupSettings s_settings = new(
        "prod/cache", BackupTopology.Cluster, [new("0", "a", 6379)], "redis:8", "target:b/cache", new(Last: 1));

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new() { JobResult = Document.Write(s_plan) };

    private string Output => string.Join('\n', _engine.Lines.Select(line => line.Message));

    [Fact]
    public async Task Restore_LargePlan_GetsWhatThePreviewShows()
    {
        await CreateAsync(s_check, Restore(new()), preview: true);
        await CreateAsync(s_check, Restore(new()));
        await CreateAsync(s_restore, Restore(new()));

        Assert.Matches("its Job requests 26.0 GiB of memory, may run for 19 h 0 min, and may use 60.[23] GiB", Output);
        Assert.DoesNotContain("RI70", Output);
        var job = _cluster.Jobs[^1].Job;
        var resources = job.PodSpec["containers"]![0]!["resources"]!;
        Assert.Equal(19 * 3600, (long)job.Spec["activeDeadlineSeconds"]!);
        Assert.Equal("61696Mi", $"{job.PodSpec["volumes"]![0]!["emptyDir"]!["sizeLimit"]}");
        Assert.Equal("61696Mi", $"{resources["requests"]![JobSize.DiskResource]}");
        Assert.Equal("61696Mi", $"{resources["limits"]![JobSize.DiskResource]}");
        Assert.Equal(s_plan.FileBytes, job.ReadSettings()!.Size!.ScratchBytes());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Restore_LimitsAreTooSmall_AreAllRefusedBeforeAnythingIsWritten(bool preview)
    {
        var limits = new JobLimits { Timeout = TimeSpan.FromHours(2), ScratchSize = Gibibyte };

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(
            () => CreateAsync(s_check, Restore(limits), preview));

        Assert.Equal(["RI7080", "RI7080"], refusal.Diagnostics.Select(finding => finding.Code));
        Assert.Empty(_cluster.Objects);
    }

    [Fact]
    public async Task Backups_NewWith108Shards_ThePreviewShowsTheJobs()
    {
        await CreateAsync(s_backups, Backups(54 * Gibibyte), preview: true);

        Assert.Matches("(?s)a backup requests .* 3 h 0 min, .*a test restore requests", Output);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public async Task Backups_Updated_ShowAChangedSize_AndDoNotNeedTheTarget(int gibibytes, bool isShown)
    {
        var (old, inputs) = (Backups(Gibibyte), Backups(gibibytes * Gibibyte));

        await _cluster.Provider(_engine).Update(new(s_backups, "id", old, inputs, default, [], false, old), default);

        Assert.Equal(isShown, Output.Contains("a backup requests"));
        Assert.Empty(_cluster.Jobs);
    }

    private static ImmutableDictionary<string, PropertyValue> Restore(JobLimits limits)
    {
        var settings = s_settings with { Restore = new() { Backup = "one" } };
        var spec = new RestoreSpec("cache-restore", settings, "a=b") { Limits = limits };
        return Declare(spec, Deployment()).Add("kind", new(RestoreSpec.Kind)).Add("job", JobOf(settings));
    }

    private static ImmutableDictionary<string, PropertyValue> Backups(long memory)
    {
        var settings = s_settings with { Size = new JobLimits().ForBackup(memory) };
        return Declare(new BackupCheckSpec("cache-backup", settings, "a=b"), Deployment()).Add("job", JobOf(settings));
    }

    private static PropertyValue JobOf(BackupSettings settings) => InputValues.Write(JsonNode.Parse($$"""
        { "template": { "metadata": { "labels": { "a": "b" } }, "spec": {
          "volumes": [{ "name": "scratch", "emptyDir": { "sizeLimit": "{{settings.Size?.DiskLimit ?? 1}}" } }],
          "initContainers": [
            { "name": "server", "restartPolicy": "Always", "resources": { "requests": {}, "limits": {} } }],
          "containers": [{ "name": "agent", "resources": { "requests": {}, "limits": {} }, "env": [
            { "name": "{{BackupLayout.Settings}}", "value": {{JsonSerializer.Serialize(Document.Write(settings))}} }] }]
        } } }
        """));

    private Task CreateAsync(Urn urn, ImmutableDictionary<string, PropertyValue> inputs, bool preview = false) =>
        _cluster.Provider(_engine).Create(new(urn, inputs, default, preview), default);
}
