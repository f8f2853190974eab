namespace Kubernetes.Tests.Backups;

/// <summary>A key of a module that takes half of maxmemory, with the real limits of the containers.</summary>
[Trait("Category", "Soak")]
public sealed class LargeKeyRestoreTests : BackupLab
{
    /// <summary>20 vectors with attributes of 900 kB each, which can hardly be compressed.</summary>
    private const string Fill =
        "EVAL \"for v = 1, 20 do local parts = {} for i = 1, 22500 do parts[i] = redis.sha1hex(v .. '-' .. i) end "
        + "local json = string.char(34) .. table.concat(parts) .. string.char(34) "
        + "redis.call('VADD', 'vectors', 'VALUES', 2, v, 1, 'v' .. v, 'SETATTR', json) "
        + "collectgarbage() end\" 0";

    [LabFact]
    public async Task VectorSetAboveMaxmemoryClients_PassesItsTest_AndIsRestoredIntoTheSameServer()
    {
        await Project.CreateClaimAsync("backups");
        var server = "orders: { topology: standalone, storage: { claims: { size: 300Mi } }, "
            + $"{Small}, {ToClaim}, {Never} }}";
        Project.WriteDeployments($"{server} }}");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("orders-0", Fill);
        Assert.Equal("20", await Project.RedisAsync("orders-0", "VCARD vectors"));
        (await Project.RunAsync("backup", "run")).Succeeded();
        (await Project.RunAsync("backup", "verify")).Succeeded();
        await Project.RedisAsync("orders-0", "FLUSHALL");

        const string From = "from: { claim: { name: backups, folder: orders } }";
        Project.WriteDeployments($"{server}, restore: {{ {From}, backup: latest }} }}");
        (await Project.UpAsync()).Succeeded();

        Assert.Equal("20", await Project.RedisAsync("orders-0", "VCARD vectors"));
        Assert.Equal("1", await Project.RedisAsync("orders-0", "DBSIZE"));
    }
}
