namespace RedisInfra.Components.Tests.Servers;

public sealed class SmallVolumeTests
{
    [Theory]
    [InlineData(4, false)]
    [InlineData(8, true)]
    public async Task Warn_DefaultPvc_DependsOnTheMemory(int gibibytes, bool warns) =>
        Assert.Equal(warns, await WarnsAsync(new RedisStorage.Claims(), gibibytes));

    [Fact]
    public async Task Warn_OtherStorage_OnlyWarnsOfAnEnforcedSize()
    {
        Assert.True(await WarnsAsync(new RedisStorage.Ephemeral { SizeLimit = "8Gi" }));
        Assert.False(await WarnsAsync(new RedisStorage.Ephemeral()));
        Assert.False(await WarnsAsync(new RedisStorage.Nfs { Server = "nfs", Path = "/export" }));
    }

    private static async Task<bool> WarnsAsync(RedisStorage storage, int gibibytes = 8)
    {
        var args = new RedisClusterArgs
        {
            Server = { Storage = storage, Resources = new() { Memory = $"{gibibytes}Gi" } },
        };
        var warnings = new Violations("cache");
        RedisServerRules.WarnOfStorage(args, warnings);
        return await warnings.AllAsync() is [{ Code: "RI2253" }];
    }
}
