using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Cluster;

/// <summary>The addresses and ports of a cluster's members change.</summary>
public sealed class AddressTests : IAsyncLifetime
{
    /// <summary>No pod of a test gets an address in this network.</summary>
    private const string OldNetwork = "127.1.61.";

    private readonly ClusterPods _pods = new(RedisPersistence.Both());

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    [Fact]
    public async Task AllMembers_KnowOnlyOldAddresses_FindEachOtherByTheirNames()
    {
        await Task.WhenAll(_pods.All.Select(pod => pod.KillAsync(_pods.Deadline)));
        foreach (var file in _pods.All.Select(pod => $"{pod.Store}/nodes.conf"))
        {
            var text = await File.ReadAllTextAsync(file);
            foreach (var (index, pod) in _pods.All.Index())
                text = text.Replace($" {pod.Address}:", $" {OldNetwork}{index + 1}:");
            await File.WriteAllTextAsync(file, text);
        }

        await _pods.StartAsync(_pods.All);

        foreach (var pod in _pods.All)
        {
            await _pods.UntilAsync(async () => await pod.IsReadyAsync(_pods.Deadline)
                && !(await _pods.CliAsync(pod, "CLUSTER", "NODES")).Contains($" {OldNetwork}")
                && !(await _pods.CliAsync(pod, "INFO", "replication")).Contains("master_link_status:down"));
        }

        await _pods.HasAllAsync();
    }

    [Fact]
    public async Task Tls_SwitchedOn_MembersUseIt_AlsoAfterALostDisk_AndAgentsDoNot()
    {
        var folder = _pods.All[0].PathOf("");
        var authority = TestCertificates.Make(folder).CaCertificate;
        (string, string)[] files =
        [
            ("ca.crt", authority), ("tls.crt", await File.ReadAllTextAsync($"{folder}/cert.pem")),
            ("tls.key", await File.ReadAllTextAsync($"{folder}/key.pem")), ("ports", "plain tls"),
        ];
        foreach (var among in new[] { "plain", "tls" })
        {
            var replies = await Task.WhenAll(_pods.All.Select(pod => pod.CallAsync(
                new AgentCall.Reload(pod.Mount(others: [.. files, ("internal", among)])), _pods.Deadline)));
            Assert.All(replies, reply => Assert.Equal(AgentReply.Done, reply));
        }

        var (master, replica) = (_pods.Of(0, 0), _pods.Of(0, 1));
        await _pods.UntilAsync(async () => await _pods.CliAsync(replica, "INFO", "replication") is var info
            && info.Contains("master_link_status:up"));
        await _pods.LoseAsync(master);
        await _pods.StartAsync(master);
        await _pods.UntilReadyAsync(master);

        Assert.Contains("master_port:6380", await _pods.CliAsync(master, "INFO", "replication"));
        Assert.Equal("100", await _pods.CliAsync(master, "DBSIZE"));
        foreach (var pod in _pods.All)
        {
            Assert.EndsWith("\n60", await _pods.CliAsync(pod, "CONFIG", "GET", "repl-timeout"));
            Assert.DoesNotContain("System.Net.Security", await File.ReadAllTextAsync($"/proc/{pod.Agent!.Id}/maps"));
        }
    }

    [Fact]
    public async Task Member_GetsAServiceWithAnotherIp_ReportsIt()
    {
        var pod = _pods.Of(2, 1);
        var folder = Directory.CreateDirectory(pod.PathOf(PodLayout.IpsFolder)).FullName;

        await File.WriteAllTextAsync($"{folder}/{pod.Address}", "127.1.2.3");

        await _pods.UntilAsync(async () =>
            (await _pods.CliAsync(pod, "CONFIG", "GET", "cluster-announce-ip")).EndsWith("127.1.2.3"));
    }
}
