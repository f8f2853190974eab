using System.Diagnostics;
using System.Globalization;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Harness;

/// <summary>What the lab's machine does to a pod of it; undone when disposed of.</summary>
internal sealed class PodFaults : IAsyncDisposable
{
    private readonly Func<Task> _undo;

    private PodFaults(Func<Task> undo) => _undo = undo;

    /// <summary>Its redis-server is stopped where it is: it answers nobody, and nobody is told.</summary>
    public static Task<PodFaults> StopProcessAsync(string uid) => StopAsync($"{FindProcess(uid)}");

    /// <summary>Its redis-server ends at once, as when the kernel needs memory.</summary>
    public static void KillProcess(string uid) => Process.GetProcessById(FindProcess(uid)).Kill();

    /// <summary>Its network has no link, as when a cable is pulled: the node's end of it is down.</summary>
    public static async Task<PodFaults> CutLinkAsync(string uid)
    {
        var (node, link) = await FindLinkAsync(uid);
        await RunAsync("nsenter", node, "ip", "link", "set", link, "down");
        const string Undo = "ip link set $0 up 2> /dev/null || ! ip link show $0 2> /dev/null";
        return new PodFaults(() => RunAsync("nsenter", node, "sh", "-c", Undo, link));
    }

    /// <summary>All that is sent to the pod waits in one queue, as on a congested link.</summary>
    public static async Task<PodFaults> SlowLinkAsync(string uid, int kilobytesPerSecond)
    {
        var (node, link) = await FindLinkAsync(uid);
        string[] limit = ["tbf", "rate", $"{kilobytesPerSecond}kbps", "burst", "16k", "latency", "200ms"];
        await RunAsync("nsenter", [node, "tc", "qdisc", "add", "dev", link, "root", .. limit]);
        // The link of a pod that was deleted has gone with it.
        const string Undo = "tc qdisc delete dev $0 root 2> /dev/null || ! ip link show $0 2> /dev/null";
        return new PodFaults(() => RunAsync("nsenter", node, "sh", "-c", Undo, link));
    }

    /// <summary>The argument of nsenter for the pod's node, and the node's end of the pod's link.</summary>
    private static async Task<(string Node, string Link)> FindLinkAsync(string uid)
    {
        // The sandbox of every pod runs this program.
        var process = FindProcess(uid, "catatonit").ToString(CultureInfo.InvariantCulture);
        var own = await RunAsync("nsenter", "-t", process, "-n", "ip", "-o", "link", "show", "eth0");
        var number = own.Split("@if")[1].Split(':')[0];
        var node = $"--net=/run/netns/k8s-{NodeOf(process)}";
        var links = await RunAsync("nsenter", node, "ip", "-o", "link");
        var link = links.Split('\n').Select(line => line.Split(": "))
            .First(words => words[0] == number)[1].Split('@')[0];
        return (node, link);
    }

    /// <summary>The pod can't reach these ports of any other pod. Connections to the pod still work.</summary>
    public static async Task<PodFaults> BlockPortsAsync(string uid, params int[] ports)
    {
        var process = FindProcess(uid);
        await ApplyAsync("add table inet fault; add chain inet fault out { type filter hook output priority 0; }; "
            + $"add rule inet fault out oifname != lo tcp dport {{ {string.Join(',', ports)} }} drop");

        // The rules of a pod that was deleted have gone with its network namespace.
        return new PodFaults(
            () => Directory.Exists($"/proc/{process}") ? ApplyAsync("delete table inet fault") : Task.CompletedTask);

        Task ApplyAsync(string rules) => RunAsync("nsenter", "-t", $"{process}", "-n", "nft", rules);
    }

    /// <summary>A server of the lab is killed, such as etcd. The lab's start script starts it again.</summary>
    public static async Task<PodFaults> KillLabServerAsync(string name)
    {
        await RunAsync("kill", "-KILL", LabProcess(name));
        return new PodFaults(StartLabAsync);
    }

    /// <summary>The kubelets of all nodes hang. In the end they are killed, and their nodes start them again.</summary>
    public static async Task<PodFaults> StopKubeletsAsync()
    {
        var found = await RunAsync("pgrep", "--full", $"^{LabScripts.Home}/bin/kubelet");
        var kubelets = found.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        await RunAsync("kill", ["-STOP", .. kubelets]);
        return new PodFaults(async () =>
        {
            await RunAsync("kill", ["-KILL", .. kubelets]);
            foreach (var node in Lab.Nodes)
            {
                string[] health = ["get", "--raw", $"/api/v1/nodes/{node}/proxy/healthz"];
                await Poll.UntilAsync(
                    async () => (await Lab.TryKubectlAsync(health)).Exit == 0, Poll.Healing,
                    () => $"a new kubelet on {node}");
            }
        });
    }

    /// <summary>The NFS server answers nobody.</summary>
    public static Task<PodFaults> StopNfsAsync() => StopAsync(LabProcess("ganesha"));

    /// <summary>A volume of the class lab-disk has no space left.</summary>
    public static async Task<PodFaults> FillDiskAsync(string volume)
    {
        // Another folder would fill the disk of this machine.
        await RunAsync("mountpoint", "-q", volume);
        var file = Path.Combine(volume, "filling");
        await RunAsync("sh", "-c", "for _ in 1 2; do cat /dev/zero >> $0 2> /dev/null; sync -f $0; done", file);
        return new PodFaults(() => RunAsync("rm", file));
    }

    /// <summary>Every write to a volume of the class lab-disk waits.</summary>
    public static async Task<PodFaults> FreezeDiskAsync(string volume)
    {
        // Another folder would freeze the disk of this machine.
        await RunAsync("mountpoint", "-q", volume);
        await RunAsync("fsfreeze", "--freeze", volume);
        return new PodFaults(() => RunAsync("fsfreeze", "--unfreeze", volume));
    }

    /// <summary>A member of a Redis Cluster ends, and can't start.</summary>
    public static async Task<PodFaults> KeepDeadAsync(CliProject project, string pod)
    {
        var file = Path.Combine(await project.VolumeAsync(pod), "nodes.conf");
        await RunAsync("chmod", "0", file);
        KillProcess(await project.UidAsync(pod));
        return new PodFaults(async () =>
        {
            await RunAsync("chmod", "600", file);
            await project.DeletePodsAsync(pod, "--ignore-not-found");
        });
    }

    /// <summary>Overwrites some bytes in the middle of its append-only file, and ends the server at once.</summary>
    public static Task DamageAsync(CliProject project, string pod) => project.ShellAsync(pod, """
        for file in /data/appendonlydir/*.incr.aof; do
            printf %064d 0 | dd of="$file" bs=1 seek=$(($(wc -c < "$file") / 2)) conv=notrunc 2> /dev/null
        done
        (sleep 0.2; pkill -9 redis-server) > /dev/null 2>&1 &
        """);

    public async ValueTask DisposeAsync() => await _undo();

    private static async Task<PodFaults> StopAsync(string process)
    {
        await RunAsync("kill", "-STOP", process);

        // An agent kills a master that hangs and has been replaced.
        return new PodFaults(() => RunAsync("sh", "-c", "kill -CONT $0 2> /dev/null || ! test -d /proc/$0", process));
    }

    private static string LabProcess(string name) =>
        File.ReadAllText(Path.Combine(LabScripts.Home, "run", $"{name}.pid")).Trim();

    private static async Task StartLabAsync() =>
        Assert.Equal(ExitCodes.Done, await LabScripts.UpAsync(_ => { }, CancellationToken.None));

    /// <summary>The control group of a pod's process is below the group of its node.</summary>
    private static string NodeOf(string process) =>
        Read($"/proc/{process}", "cgroup").Split("/redisinfra-lab/")[1].Split('/')[0];

    /// <summary>By its control group, which is named after the pod's uid. The one that answers probes is no server.
    /// </summary>
    public static int FindProcess(string uid, string program = "redis-server") =>
        TryFindProcess(uid, program) ?? throw new InvalidOperationException($"no {program} of the pod {uid} runs");

    public static int? TryFindProcess(string uid, string program = "redis-server")
    {
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var id)
                && Read(folder, "comm").Trim().Replace("valkey", "redis") == program
                && !Read(folder, "cmdline").Contains(":6378")
                && Read(folder, "cgroup").Contains($"/pod{uid}/"))
            {
                return id;
            }
        }

        return null;
    }

    private static string Read(string folder, string file)
    {
        try
        {
            return File.ReadAllText(Path.Combine(folder, file));
        }
        catch (IOException)
        {
            return ""; // it has just ended
        }
    }

    private static async Task<string> RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"{program} ended with {process.ExitCode}");
        return output;
    }
}
