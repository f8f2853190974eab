namespace Kubernetes.Tests.Backups;

/// <summary>The steps of docs/how-to/restore.md with backups on a PVC or an NFS export.</summary>
public sealed class RestoreFromVolumeTests : BackupLab
{
    private const string Sized = $"storage: {{ claims: {{ size: 100Mi }} }}, {Small}";
    private const string Fill = "EVAL \"for i = 1, 100 do redis.call('SET', 'k' .. i, i) end\" 0";

    [LabFact]
    public async Task SomebodyRanFlushAll_TheKeysComeBackInPlace_OrBesideNewerOnes()
    {
        await Project.CreateClaimAsync("backups");
        const string From = "from: { claim: { name: backups, folder: orders } }";
        var server = $"orders: {{ topology: standalone, tls: {{}}, {Sized}, {ToClaim}, {Never} }}";
        Project.WriteDeployments($"{server} }}");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("orders-0", Fill);
        (await Project.RunAsync("backup", "run")).Succeeded();
        var (id, uid) = ((await ListAsync())[0]!["id"], await Project.UidAsync("orders-0"));

        Project.WriteDeployments($"{server}, restore: {{ {From}, backup: {id} }} }}");
        (await Project.RunAsync("up", "--yes")).Failed("RI7030", "orders-0 has 100 keys");
        await Project.RedisAsync("orders-0", "FLUSHALL");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says($"restores backup {id}");
        Assert.Equal("100", await Project.RedisAsync("orders-0", "DBSIZE"));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        const string Note = "#!lua name=redisinfra_restore\\n-- half\\nredis.register_function('f', function() end)";
        await Project.RedisAsync("orders-0", $"FUNCTION LOAD \"$(printf \"{Note}\")\"");
        (await Project.RunAsync("status")).ExitedWith(1, "RI7033 orders-0", "FUNCTION DELETE redisinfra_restore");
        await Project.RedisAsync("orders-0", "FUNCTION DELETE redisinfra_restore");

        Project.WriteDeployments($$"""
            {{server}} }
            rescue: { topology: cluster, replicasPerShard: 0, {{Sized}}, restore: { {{From}}, backup: {{id}} } }
            """);
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("42", await Project.RedisAsync("rescue-0-0", "-c GET k42"));
        Assert.Equal(uid, await Project.UidAsync("orders-0"));
        Assert.DoesNotContain((await Project.ObjectsAsync()).Keys, name => name.Contains("orders-restore"));
        Assert.DoesNotContain("redisinfra-restore", await Project.RedisAsync("orders-0", "ACL USERS"));
    }

    [LabFact]
    public async Task Pools_GetABackupAndPlainFiles_FromTheExportOfTheirOwnBackups()
    {
        new DirectoryInfo(Export).UnixFileMode |= UnixFileMode.OtherWrite;
        string Nfs(string more = "") => $"{{ nfs: {{ server: {Node}, path: /export/{Project.Namespace}{more} }} }}";
        Project.WriteDeployments($"old: {{ topology: standalone, {Sized}, backups: {{ to: {Nfs()}, {Never} }} }}");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("old-0", Fill);
        (await Project.RunAsync("backup", "run")).Succeeded();
        var file = Directory.GetFiles(Export, "*.rdb", SearchOption.AllDirectories).Single();
        await File.WriteAllBytesAsync(Path.Combine(Export, "old", "dump.rdb"), File.ReadAllBytes(file)[..^1]);

        Project.WriteDeployment("cache", $$"""
            topology: twemproxy
            pools:
              alpha: { port: 22121, shards: 2, {{Sized}}, restore: { from: {{Nfs(", folder: old")}}, backup: latest } }
              beta: { port: 22122, shards: 1, replicasPerShard: 1, {{Sized}},
                restore: { from: {{Nfs(", folder: old")}}, files: [dump.rdb] } }
            backups: { to: {{Nfs()}}, {{Never}} }
            """);
        (await Project.UpAsync()).Failed("RI7017", "The Job stays until the next up");
        File.Copy(file, Path.Combine(Export, "old", "dump.rdb"), overwrite: true);
        (await Project.UpAsync()).Succeeded();

        foreach (var port in new[] { 22121, 22122 })
        {
            await using var client = await Project.ConnectAsync("cache", port);
            foreach (var number in Enumerable.Range(1, 100))
                Assert.Equal($"{number}", await client.TryGetAsync($"k{number}"));
        }

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.True(File.Exists(file));
    }
}
