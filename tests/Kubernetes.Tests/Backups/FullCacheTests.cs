namespace Kubernetes.Tests.Backups;

/// <summary>The test restore and the restore of a server that has reached its maxmemory.</summary>
[Trait("Category", "Soak")]
public sealed class FullCacheTests : BackupLab
{
    /// <summary>A script that has begun to write isn't stopped at maxmemory, so it leaves the server above it.
    /// </summary>
    private const string Fill = "EVAL \"local i = 0 while true do i = i + 1 redis.call('SET', 'k' .. i, "
        + "string.rep('x', 4000)) if i % 50 == 0 then local info = redis.call('INFO', 'memory') "
        + "local function get(name) return tonumber(string.match(info, name .. ':(%d+)')) end "
        + "if get('used_memory') - get('mem_not_counted_for_evict') > get('maxmemory') then return i end end end\" 0";

    [LabFact]
    public async Task FullServerThatNeverEvicts_PassesItsTest_AndGetsAllKeysBack()
    {
        await Project.CreateClaimAsync("backups");
        var server = "cache: { topology: standalone, maxMemoryPolicy: noeviction, "
            + $"storage: {{ claims: {{ size: 300Mi }} }}, {Small}, {ToClaim}, {Never} }}";
        Project.WriteDeployments($"{server} }}");
        (await Project.UpAsync()).Succeeded();
        var maxMemory = await Project.RedisAsync("cache-0", "CONFIG GET maxmemory");
        var keys = await Project.RedisAsync("cache-0", Fill);
        (await Project.RunAsync("backup", "run")).Succeeded();
        (await Project.RunAsync("backup", "verify")).Succeeded().Says(" restores ");

        await Project.RedisAsync("cache-0", "FLUSHALL");
        Project.WriteDeployments(
            $"{server}, restore: {{ from: {{ claim: {{ name: backups, folder: cache }} }}, backup: latest }} }}");
        (await Project.UpAsync()).Succeeded();

        Assert.Equal(keys, await Project.RedisAsync("cache-0", "DBSIZE"));
        await Poll.UntilAsync(
            async () => await Project.RedisAsync("cache-0", "CONFIG GET maxmemory") == maxMemory, Poll.Healing,
            () => "maxmemory is as declared");
    }
}
