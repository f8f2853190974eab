namespace Kubernetes.Tests.Backups;

/// <summary>The steps of docs/how-to/restore.md with backups on a PVC or an NFS export.</summary>
public sealed class RestoreFromVolumeTests : BackupLab
{
    private const string Sized = $"storage: {{ claims: {{ size: 100Mi }} }}, {Small}";
    private const string Fill = "EVAL \"for i = 1, 100 do redis.call('SET', 'k' .. i, i) end\" 0";

    [LabFact]
    public async Task SingleServerWithTls_OneDatabaseIsFlushed_OnlyItsKeysComeBack()
    {
        await Project.CreateClaimAsync("backups");
        const string From = "from: { claim: { name: backups, folder: orders } }";
        var server = $"orders: {{ topology: standalone, tls: {{}}, {Sized}, {ToClaim}, {Never} }}";
        Project.WriteDeployments($"{server} }}");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("orders-0", Fill);
        await Project.RedisAsync("orders-0", $"-n 3 {Fill}");
        const string Marker = "#!lua name=redisinfra_restore\\n-- half\\nredis.register_function('f', function() end)";
        await Project.RedisAsync("orders-0", $"FUNCTION LOAD \"$(printf \"{Marker}\")\"");
        (await Project.RunAsync("backup", "run")).Succeeded();
        var (id, uid) = ((await ListAsync())[0]!["id"], await Project.UidAsync("orders-0"));
        foreach (var command in new[] { "DEL k1", "-n 3 FLUSHDB", "-n 3 SET k1 newer" })
            await Project.RedisAsync("orders-0", command);

        Project.WriteDeployments($"{server}, restore: {{ {From}, backup: {id} }} }}");
        (await Project.RunAsync("preview")).Failed("RI7030", "orders-0 has 100 keys", "databases: [3]");
        Project.WriteDeployments($"{server}, restore: {{ {From}, backup: {id}, databases: [3] }} }}");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says($"restores the keys of database 3 from backup {id}");

        Assert.Equal("99", await Project.RedisAsync("orders-0", "DBSIZE"));
        Assert.Equal("100", await Project.RedisAsync("orders-0", "-n 3 DBSIZE"));
        Assert.Equal("newer", await Project.RedisAsync("orders-0", "-n 3 GET k1"));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        // Retention reads the same mounted id as this command.
        (await Project.RunAsync("backup", "delete", "--backup", $"{id}", "--yes")).Failed("RI7044", "declared restore");

        // This is what a failed check leaves.
        await Project.KubectlAsync("patch", "secret", "orders-restore", "-p", """{ "data": { "record": null } }""");
        (await Project.RunAsync("status")).ExitedWith(3, "RI7033 orders-restore");

        // This is what an interrupted restore leaves in its record.
        await Project.KubectlAsync(
            "patch", "secret", "orders-restore", "-p", """{ "stringData": { "unfinished": "backup one" } }""");
        (await Project.RunAsync("status")).ExitedWith(1, "RI7033 orders-restore");
        (await Project.RunAsync("backup", "run")).Failed("RI7033");

        Project.WriteDeployments($"{server} }}");
        (await Project.UpAsync()).Succeeded();
        (await Project.RunAsync("backup", "run")).Succeeded();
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
