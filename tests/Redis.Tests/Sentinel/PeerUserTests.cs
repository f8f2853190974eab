using System.Net;
using System.Net.Sockets;
using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Sentinel;

/// <summary>What a pod learns if it gets the address of a member or a Sentinel that has ended.</summary>
public sealed class PeerUserTests : SetTest
{
    private static string AdminPassword => AccessFiles.PasswordOf(SystemUser.Admin);

    [Fact]
    public async Task Agents_AnotherPodHasTheAddressOfASentinel_SendAPasswordThatOpensNoServer()
    {
        await Set.FormAsync();
        var gone = Set.Sentinels[0];
        await gone.KillAsync(Set.Deadline);

        var password = await ReceivePasswordAsync(IPAddress.Parse(gone.Address));

        foreach (var pod in Set.All.Where(pod => pod != gone))
        {
            var own = (PeerUser.Name, PeerUser.PasswordAt(pod.Address, AdminPassword));
            Assert.StartsWith("NOAUTH", await Set.AskAsync(pod, (PeerUser.Name, password), "ACL", "LIST"));
            Assert.StartsWith("NOPERM", await Set.AskAsync(pod, own, "ACL", "LIST"));
        }
    }

    /// <summary>Listens in place of a Sentinel until an agent logs in. The other Sentinels connect, too.</summary>
    private async Task<string> ReceivePasswordAsync(IPAddress address)
    {
        using var listener = new TcpListener(address, PodLayout.SentinelPort);
        listener.Start();
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync(Set.Deadline);
            var buffer = new byte[4096];
            var length = await client.GetStream().ReadAsync(buffer, Set.Deadline);
            var words = Encoding.ASCII.GetString(buffer, 0, length).Split("\r\n").ToList();
            Assert.DoesNotContain(AdminPassword, words);
            if (words.IndexOf(PeerUser.Name) is >= 0 and var user)
                return words[user + 2];
        }
    }
}
