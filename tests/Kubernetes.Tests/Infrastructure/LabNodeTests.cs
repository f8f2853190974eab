using System.Net.Sockets;
using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Infrastructure;

/// <summary>The lab's node faults do what they say, so that the tests which use them prove something.</summary>
[Collection(WholeLabCollection.Name)]
public sealed class LabNodeTests(LabNamespace ns) : IClassFixture<LabNamespace>
{
    private const int Port = 6379;

    [LabFact]
    public async Task Cut_DropsOnlyTheNamedLink_UntilItIsHealed()
    {
        await using var node = new LabNodeFaults(Lab.Nodes[0]);
        var address = await StartServerAsync("cut", node.Name);
        var peer = await StartServerAsync("peer", Lab.Nodes[1]);
        var probe = $"""
            timeout 1 bash -c 'exec 3<> /dev/tcp/{peer}/{Port}' && echo Peers
            timeout 1 bash -c 'exec 3<> /dev/tcp/10.96.0.1/443' && echo Api
            timeout 1 getent hosts kubernetes.default.svc.cluster.local > /dev/null && echo Dns
            """;
        var process = PodFaults.FindProcess(await GetAsync("pod/cut", "{.metadata.uid}"));
        var all = Enum.GetValues<NodeLink>();

        foreach (var link in all)
        {
            await node.CutAsync(link);
            await ReachesOnlyAsync(process, probe, all.Except([link]));
            using var fromThisMachine = new TcpClient();
            await fromThisMachine.ConnectAsync(address, Port);
            await node.HealAsync();
        }

        await ReachesOnlyAsync(process, probe, all);
    }

    [LabFact]
    public async Task PowerOff_TellsNoPeer_AndTheDiskLastsUntilTheNodeIsRemoved()
    {
        await using var node = new LabNodeFaults("node-d");
        await node.AddAsync("zone-d");
        using var connection = new TcpClient();
        await connection.ConnectAsync(await StartServerAsync("dies", node.Name), Port);
        await ns.KubectlAsync("exec", "dies", "--", "touch", "/data/kept");
        var volume = await GetAsync("pvc/dies", "{.spec.volumeName}");
        var folder = await GetAsync($"pv/{volume}", "{.spec.local.path}");

        await node.PowerOffAsync();
        await connection.GetStream().WriteAsync("PING\r\n"u8.ToArray());
        var gotAnswerOrReset = connection.Client.Poll(TimeSpan.FromSeconds(2), SelectMode.SelectRead);
        Assert.False(gotAnswerOrReset);

        await node.PowerOnAsync();
        await Poll.UntilAsync(
            async () => (await Lab.TryKubectlAsync("-n", ns.Name, "exec", "dies", "--", "ls", "/data/kept")).Exit == 0,
            Poll.Healing, () => "the pod runs again with its file");

        await node.RemoveAsync();
        Assert.False(Directory.Exists(folder));
        Assert.DoesNotContain(node.Name, await Lab.KubectlAsync("get", "nodes"));
    }

    [LabFact]
    public async Task Down_LeavesNoProcessMountOrNamespace_AndUpFindsTheVolumesAgain()
    {
        await StartServerAsync("down", Lab.Nodes[2], "lab-disk");
        await ns.KubectlAsync("exec", "down", "--", "touch", "/data/kept");
        try
        {
            Assert.Equal(ExitCodes.Done, await LabScripts.RunAsync("stop.sh", [], null, default));

            Assert.DoesNotContain(LabScripts.Home, await File.ReadAllTextAsync("/proc/mounts"));
            Assert.Empty(Directory.GetFiles("/run/netns", "k8s*"));
            Assert.Empty(Directory.GetDirectories("/sys/fs/cgroup").SelectMany(LabGroupsIn));
            var labProcesses = $"{LabScripts.Home}/|infra/lab/|TCP:10.250.0.2|^ganesha|^rpcbind -f -h 10.250";
            await Poll.UntilAsync(
                async () => await Child.RunAsync("pgrep", ["-f", labProcesses], null, default) == 1,
                TimeSpan.FromSeconds(10), () => "no process of the lab is left");
        }
        finally
        {
            Assert.Equal(ExitCodes.Done, await LabScripts.UpAsync(_ => { }, default));
        }

        await Poll.UntilAsync(
            async () => (await Lab.TryKubectlAsync("-n", ns.Name, "exec", "down", "--", "ls", "/data/kept")).Exit == 0,
            Poll.Healing, () => "the pod runs again with its file");
    }

    private static string[] LabGroupsIn(string hierarchy) => Directory.GetDirectories(hierarchy, "redisinfra-lab");

    /// <summary>Enters the pod from this machine, because kubectl exec needs the link to the API server.</summary>
    private static Task ReachesOnlyAsync(int process, string probe, IEnumerable<NodeLink> links)
    {
        var reached = new List<string>();
        return Poll.UntilAsync(
            async () =>
            {
                reached.Clear();
                string[] arguments = ["--target", $"{process}", "--net", "--mount", "bash", "-c", probe];
                await Child.RunAsync("nsenter", arguments, reached.Add, default);
                return reached.SequenceEqual(links.Select(link => $"{link}"));
            },
            TimeSpan.FromSeconds(60), () => $"{string.Join(' ', links)}, but it reaches {string.Join(' ', reached)}");
    }

    /// <summary>Starts a pod with a PVC of the same name on a node, and returns its address.</summary>
    private async Task<string> StartServerAsync(string name, string node, string storageClass = "lab")
    {
        await ns.ApplyAsync($$"""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: { name: {{name}} }
            spec:
              storageClassName: {{storageClass}}
              accessModes: [ReadWriteOnce]
              resources: { requests: { storage: 32Mi } }
            ---
            apiVersion: v1
            kind: Pod
            metadata: { name: {{name}} }
            spec:
              nodeSelector: { kubernetes.io/hostname: {{node}} }
              containers:
              - name: redis
                image: {{Lab.OldRedisImage}}
                command: [redis-server, --protected-mode, "no"]
                readinessProbe: { tcpSocket: { port: {{Port}} }, periodSeconds: 1 }
                volumeMounts: [ { name: data, mountPath: /data } ]
              volumes: [ { name: data, persistentVolumeClaim: { claimName: {{name}} } } ]
            """);
        await ns.KubectlAsync("wait", $"pod/{name}", "--for=condition=Ready", "--timeout=180s");
        return await GetAsync($"pod/{name}", "{.status.podIP}");
    }

    private Task<string> GetAsync(string what, string path) => ns.KubectlAsync("get", what, "-o", $"jsonpath={path}");
}
