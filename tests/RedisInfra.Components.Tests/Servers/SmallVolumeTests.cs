namespace RedisInfra.Components.Tests.Servers;

public sealed class SmallVolumeTests
{
    [Theory]
    [InlineData(4, false)]
    [InlineData(8, true)]
    public async Task Warn_DefaultPvc_DependsOnTheMemory(int gibibytes, bool warns) =>
        Assert.Equal(warns, await WarnsAsync(new DataStorage.Claims(), gibibytes));

    [Fact]
    public async Task Warn_OtherStorage_OnlyWarnsOfAnEnforcedSize()
    {
        Assert.True(await WarnsAsync(new DataStorage.Ephemeral { SizeLimit = "8Gi" }));
        Assert.False(await WarnsAsync(new DataStorage.Ephemeral()));
        Assert.False(await WarnsAsync(new DataStorage.Nfs { Server = "nfs", Path = "/export" }));
    }

    private static async Task<bool> WarnsAsync(DataStorage storage, int gibibytes = 8)
    {
        var args = new RedisClusterArgs
        {
            Storage = storage,
            Resources = new() { Memory = $"{gibibytes}Gi" },
        };
        var warnings = new Violations("cache");
        ServerRules.WarnOfStorage(args, warnings);
        return await warnings.AllAsync() is [{ Code: "RI2253" }];
    }
}
