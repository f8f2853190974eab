namespace Kubernetes.Tests.Backups;

/// <summary>The steps of docs/how-to/restore.md. Each topology gets a restore.</summary>
public sealed class RestoreTests : BackupLab
{
    private const string Sized = $"storage: {{ claims: {{ size: 100Mi }} }}, {Small}";
    private const string Fill = "EVAL \"for i = 1, 100 do redis.call('SET', 'k' .. i, i) end\" 0";

    [LabFact]
    public async Task KubernetesClusterIsGone_TheBucketAndTheKeyAreEnough()
    {
        await using var s3 = await ServeBucketAsync();
        var bucket = $$"""{ s3: { bucket: backups, endpoint: "{{Endpoint}}", secret: s3-login } }""";
        await CreateSecretsAsync();
        Project.Write($"backups: {{ to: {bucket}, encryptionSecret: backup-key, {Never} }}", replicas: 0);
        (await Project.UpAsync()).Succeeded();
        foreach (var key in "abc")
            await Project.RedisAsync("orders-0-0", $"-c SET {key} {key} EX 9000");
        (await Project.RunAsync("backup", "run")).Succeeded();
        await LoseEverythingAsync();

        const string Set = $"topology: sentinel, replicasPerShard: 1, proxy: none, {Sized}";
        void Write(string backup, string more = "") => Project.WriteDeployments($$"""
            orders: { {{Set}},
              restore: { from: {{bucket}}, encryptionSecret: backup-key, backup: {{backup}}{{more}} } }
            """);
        Write("20200101T000000Z-abcdef");
        (await Project.RunAsync("preview")).Succeeded().Says("the restore should be checked", "backup-key");
        await CreateSecretsAsync();
        (await Project.RunAsync("up", "--yes")).Failed("RI7016");
        Write("latest");
        await using (var run = Project.Start("up", "--yes"))
        {
            await Poll.UntilAsync(
                async () => run.HasExited || await JobAsync() != "", CliProject.Limit, () => $"the Job:\n{run.Text}");
            await run.KillAsync();
            Assert.Matches(@"data: orders: restores backup \S+ of .*3 keys in .*, in about", run.Text);
        }

        Assert.DoesNotContain("service/orders-sentinel\n", await Project.KubectlAsync("get", "svc", "-o", "name"));
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("continues");
        Assert.Equal("3", await Project.RedisAsync("orders-1", "DBSIZE"));
        Assert.InRange(int.Parse(await Project.RedisAsync("orders-1", "TTL a")), 8000, 9000);

        await Project.RedisAsync("orders-0", "FLUSHALL");
        Directory.Delete(Path.Combine(Export, "backups", "orders"), recursive: true);
        Write("latest", ", timeout: 1h");
        (await Project.RunAsync("up", "--yes")).Succeeded();
        Assert.Equal(("0", ""), (await Project.RedisAsync("orders-0", "DBSIZE"), await JobAsync()));
    }

    [LabFact]
    public async Task SomebodyRanFlushAll_TheKeysComeBackInPlace_OrBesideNewerOnes()
    {
        await CreateClaimAsync();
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
        (await Project.RunAsync("status")).Failed("RI7033 orders-0", "FUNCTION DELETE redisinfra_restore");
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

    private Task<string> JobAsync() =>
        Project.KubectlAsync("get", "job", "orders-restore", "--ignore-not-found", "-o", "name");
}
