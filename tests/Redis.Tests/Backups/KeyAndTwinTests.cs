using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A changed key stops backups, and retention leaves the backups of other keys and clusters alone.</summary>
public sealed class KeyAndTwinTests : BackupTest
{
    private static readonly string s_old = new BackupSigner("old").Fingerprint;
    private static readonly string s_new = new BackupSigner("new").Fingerprint;

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(BackupTopology.Sentinel)]
    [InlineData(BackupTopology.Cluster)]
    [InlineData(BackupTopology.Twemproxy)]
    public Task Key_ChangesInItsSecret_InOtherTopologies(BackupTopology topology) =>
        Key_ChangesInItsSecret_FailsUntilItIsRotated_AndOldBackupsStillRestore(topology);

    [Theory]
    [InlineData(BackupTopology.Standalone)]
    public async Task Key_ChangesInItsSecret_FailsUntilItIsRotated_AndOldBackupsStillRestore(BackupTopology topology)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendToOwnerAsync("SET a 1");
        pod.Encrypt("old");
        pod.Settings = pod.Settings with { Keep = new(Last: 1), RequiredFingerprint = s_old };
        var old = await pod.BackUpAsync();
        Assert.Equal(s_old, pod.ManifestOf(old).KeyFingerprint);

        pod.Encrypt("new");
        foreach (var command in new[] { RunCommand, TestCommand, CheckCommand })
            await pod.FailsAsync(command, $"RI7050 .*{s_old}.*{s_new}");
        Assert.Equal([old], pod.Ids);

        pod.Settings = pod.Settings with { RequiredFingerprint = s_new };
        await pod.BackUpAsync();
        Assert.Matches($"never deletes 1 backup taken with the key .* {s_old}", await pod.SucceedsAsync(RunCommand));
        await pod.PassesAsync();
        var rows = Document.Read<BackupList>(await pod.SucceedsAsync(ListCommand)).Value!.Backups;
        Assert.Equal([s_old, s_new], rows.Select(row => row.KeyFingerprint));

        await servers.SendToMastersAsync("FLUSHALL");
        pod.RestoreInto(servers, new() { Backup = old });
        await pod.FailsAsync(PlanCommand, $"RI7003 .* needs the key with the fingerprint {s_old}");
        pod.Settings = pod.Settings with { IsEncrypted = false };
        await pod.FailsAsync(PlanCommand, $"RI7003 .* needs the key with the fingerprint {s_old}");
        pod.Encrypt("old");
        await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(1, await servers.CountKeysAsync());
    }

    [Fact]
    public async Task Key_SomebodyWritesToTheTarget_NeitherStopsBackupsNorHidesAChange()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        pod.Encrypt("old");
        pod.Settings = pod.Settings with { RequiredFingerprint = s_old };
        var manifest = pod.PathOf(await pod.BackUpAsync(), BackupManifest.FileName);
        var forged = (await File.ReadAllTextAsync(manifest, Token)).Replace(s_old, s_new);
        await File.WriteAllTextAsync(manifest, forged, Token);

        await pod.SucceedsAsync(CheckCommand);
        pod.Encrypt("new");
        await pod.FailsAsync(RunCommand, "RI7050 ");
        pod.Encrypt("old");
        await pod.BackUpAsync();
        await pod.PassesAsync();
    }

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(BackupTopology.Sentinel)]
    [InlineData(BackupTopology.Cluster)]
    [InlineData(BackupTopology.Twemproxy)]
    public Task Twin_InOtherTopologies(BackupTopology topology) =>
        Twin_InAnotherKubernetesCluster_NeitherDeletesNorTestsTheOthersBackups(topology);

    [Theory]
    [InlineData(BackupTopology.Standalone)]
    public async Task Twin_InAnotherKubernetesCluster_NeitherDeletesNorTestsTheOthersBackups(BackupTopology topology)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, Token);
        await using var pod = new BackupPod(servers, Token);
        var production = pod.Settings with { ClusterIdentity = "production" };
        pod.Settings = production;
        string[] first = [await pod.BackUpAsync(), await pod.BackUpAsync()];

        pod.Settings = production with { ClusterIdentity = "drill", Keep = new(Last: 1) };
        Assert.Contains("2 backups taken in the Kubernetes cluster production", await pod.SucceedsAsync(CheckCommand));
        await pod.FailsAsync(TestCommand, "RI7004 .* there is no such backup");
        await pod.BackUpAsync();
        var ofDrill = await pod.BackUpAsync();
        Assert.Equal([.. first, ofDrill], pod.Ids);

        pod.Settings = production;
        Assert.Contains(first[1], await pod.SucceedsAsync(TestCommand));
        pod.RestoreInto(servers);
        await pod.FailsAsync(PlanCommand, $"RI7004 .*{ofDrill}.*{first[1]}");

        pod.Settings = production;
        Assert.Equal("deleted 1 backup", await pod.SucceedsAsync($"{DeleteForeignCommand} drill"));
        Assert.Equal(first, pod.Ids);
    }
}
