using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;

namespace RedisInfra.Admin.Tests.Cluster.Migration;

public sealed class NamedClientTests
{
    private const string Clients = """
        id=1 name=redisinfra-move:a user=app
        id=2 name=redisinfra-move:b user=default lib-name=user=redisinfra-admin
        id=3 name=redisinfra-move:c user=redisinfra-admin
        id=4 name=other user=redisinfra-provider
        """;

    [Theory]
    [InlineData("redisinfra-provider", "3")]
    [InlineData(null, "2 3")]
    public void Read_NamesOfRuns_OnlyCountForSystemUsersAndTheOwnUser(string? user, string ids)
    {
        var clients = NamedClient.Read(Clients, "redisinfra-move:", new ClusterAccess { User = user });

        Assert.Equal(ids, string.Join(' ', clients.Select(client => client.Id)));
    }
}
