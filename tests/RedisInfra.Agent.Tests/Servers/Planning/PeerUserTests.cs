using System.Security.Cryptography;
using System.Text;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class PeerUserTests
{
    [Theory]
    [InlineData("10.0.0.1", "new", true)]
    [InlineData("10.0.0.1", "old", true)]
    [InlineData("10.96.0.1", "new", true)]
    [InlineData("10.0.0.2", "new", false)]
    [InlineData("10.0.0.1", "other", false)]
    public void Line_WhileTheAdminPasswordChanges_AcceptsBothAtTheOwnAddresses(string ip, string admin, bool expected)
    {
        var users = $"user {PodLayout.AdminUser} reset on {Digest("old")} {Digest("new")} +@all\n"
            + $"user app reset on {Digest("other")} +@all\n";
        var access = new MountedAccess("1", "1", users, "", ["plain"], "new", null);

        var line = PeerUser.Line(ServerKind.Cluster, access, ["10.0.0.1", "10.96.0.1", null]);

        Assert.Equal(expected, line.Split(' ').Contains(Digest(PeerUser.PasswordAt(ip, admin))));
    }

    private static string Digest(string password) =>
        $"#{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(password)))}";
}
