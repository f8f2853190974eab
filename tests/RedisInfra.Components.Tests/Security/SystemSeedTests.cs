using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Security;

public sealed class SystemSeedTests
{
    /// <summary>Pulumi deletes the secret that is no longer declared, so it can't come back.</summary>
    [Fact]
    public async Task Seed_EachRevisionAndNone_IsTheOnlyOneAndAnotherResource()
    {
        string[] names = [await SeedAsync(null), await SeedAsync("first"), await SeedAsync("any::text")];

        Assert.Distinct(names);
        Assert.All(names, name => Assert.Matches("^[a-z0-9-]+$", name));
        Assert.Equal(names[1], await SeedAsync("first"));
    }

    private static async Task<string> SeedAsync(string? revision)
    {
        var args = new RedisClusterArgs { Password = "a-declared-password", SystemUsersRevision = revision };
        var run = await ClusterRun.OfAsync(args);
        return run.Mocks.Requests.Single(request => request.Type == "redisinfra:index:GeneratedPassword").Name!;
    }
}
