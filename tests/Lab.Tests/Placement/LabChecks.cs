using System.Net.Sockets;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;

namespace Lab.Tests.Placement;

/// <summary>Faults that also check the lab, because tests would still pass if these faults became milder.</summary>
internal static class LabChecks
{
    /// <summary>Shuts all nodes down, with Kubernetes and all pods, and starts them again.</summary>
    public static async Task RestartAsync()
    {
        try
        {
            Assert.Equal(ExitCodes.Done, await LabScripts.RunAsync("stop.sh", [], _ => { }, default));

            Assert.DoesNotContain(LabScripts.Home, await File.ReadAllTextAsync("/proc/mounts"));
            Assert.Empty(Directory.GetFiles("/run/netns", "k8s*"));
            foreach (var hierarchy in Directory.GetDirectories("/sys/fs/cgroup"))
                Assert.Empty(Directory.GetDirectories(hierarchy, "redisinfra-lab"));
            var labProcesses = $"{LabScripts.Home}/|infra/lab/|TCP:10.250.0.2|^ganesha|^rpcbind -f -h 10.250";
            await Poll.UntilAsync(
                async () => await Child.RunAsync("pgrep", ["-f", labProcesses], null, default) == 1,
                TimeSpan.FromSeconds(10), () => "no process of the lab is left");
        }
        finally
        {
            Assert.Equal(ExitCodes.Done, await LabScripts.UpAsync(_ => { }, default));
        }
    }

    /// <summary>Causes a fault, after which a client of this server must get neither an answer nor a reset.</summary>
    public static async Task SilencesAsync(NodePod server, Func<Task> cause)
    {
        using var connection = new TcpClient();
        await connection.ConnectAsync(server.Address, LiveCluster.RedisPort);

        await cause();

        await connection.GetStream().WriteAsync("PING\r\n"u8.ToArray());
        Assert.False(connection.Client.Poll(TimeSpan.FromSeconds(2), SelectMode.SelectRead));
    }

    public static async Task CutDnsAsync(IEnumerable<LabNodeFaults> nodes, CliProject project, string pod)
    {
        const string Lookup = "timeout 2 getent hosts kubernetes.default.svc.cluster.local. || :";
        Assert.NotEmpty(await project.ShellAsync(pod, Lookup));
        foreach (var node in nodes)
            await node.CutAsync(NodeLink.Dns);
        Assert.Empty(await project.ShellAsync(pod, Lookup));
    }
}
