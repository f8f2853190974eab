using System.Diagnostics;
using Redis.Tests.Servers;
using RedisInfra.Components;
using RedisInfra.Model.Agents;

namespace Redis.Tests.Scripts;

/// <summary>
/// Pods that are processes here: each runs its scripts with folders of its own, at an address of loopback that stands
/// for its name. A pod's end is the end of all its processes.
/// </summary>
internal sealed class ScriptPods : IDisposable
{
    private readonly Dictionary<string, Process> _running = [];

    /// <summary>The scripts of Redis servers, and a start.sh that uses nothing else.</summary>
    public static IReadOnlyDictionary<string, string> Shared { get; } =
        new Dictionary<string, string>(PodScripts.Of("Pods/scripts/common.sh", "Pods/scripts/cli.sh", "Redis/scripts"))
        {
            ["start.sh"] = """
                set -eu
                . /etc/redisinfra/server.sh
                common_conf > /run/redisinfra/node.conf
                carry_over
                serve "$conf"
                """,
        };

    /// <summary>The redis.conf of a single server, for a pod without an agent.</summary>
    public static string WithoutGate(string conf) => conf.Replace($"include {PodLayout.Gate}\n", "");

    /// <summary>For files that several pods read.</summary>
    public string Folder { get; } = ServerFolder.Create("redisinfra-pods-");

    /// <summary>The folder with the users and passwords of all pods.</summary>
    public string Access => Path.Combine(Folder, "access");

    /// <summary>The addresses of those that run.</summary>
    public IEnumerable<string> Addresses => _running.Keys;

    /// <summary>Starts one.</summary>
    /// <param name="pod">Its address.</param>
    /// <param name="files">What its ConfigMap has, by file.</param>
    /// <param name="environment">Besides its name, which every pod is told.</param>
    public void Start(
        string pod, IEnumerable<KeyValuePair<string, string>> files, IReadOnlyDictionary<string, string> environment)
    {
        foreach (var name in new[] { "etc", "run", "data", "tmp" })
            Directory.CreateDirectory(Path.Combine(Folder, pod, name));
        foreach (var (name, text) in files)
            File.WriteAllText(Path.Combine(Folder, pod, "etc", name), Local(pod, text));
        _running[pod] = Launch(pod, "start.sh", environment);
    }

    /// <summary>Gives a folder an append-only file with these commands. Words are separated by |.
    /// </summary>
    public static void Seed(string data, IEnumerable<string> commands)
    {
        var files = Directory.CreateDirectory(Path.Combine(data, "appendonlydir")).FullName;
        var text = string.Concat(commands.Select(command => command.Split('|')).Select(
            words => $"*{words.Length}\r\n" + string.Concat(words.Select(word => $"${word.Length}\r\n{word}\r\n"))));
        File.WriteAllText($"{files}/appendonly.aof.1.incr.aof", text);
        File.WriteAllText($"{files}/appendonly.aof.manifest", "file appendonly.aof.1.incr.aof seq 1 type i\n");
    }

    /// <summary>Runs a script of it until it ends, as preStop, and returns its exit code.</summary>
    public async Task<int> RunAsync(
        string pod, string script, IReadOnlyDictionary<string, string> environment, CancellationToken deadline)
    {
        using var process = Launch(pod, script, environment);
        try
        {
            await process.WaitForExitAsync(deadline);
            return process.ExitCode;
        }
        finally
        {
            if (!process.HasExited)
                Signals.KillGroup(process);
        }
    }

    /// <summary>All its processes at once. What is in memory goes with them, its disk only when said.</summary>
    public void Kill(string pod, bool withDisk = false)
    {
        if (!_running.Remove(pod, out var process))
            return;
        Signals.KillGroup(process);
        process.Dispose();
        foreach (var name in withDisk ? new[] { "run", "data" } : ["run"])
            Directory.Delete(Path.Combine(Folder, pod, name), recursive: true);
    }

    /// <summary>Ends a pod, and damages its append-only file in the middle.</summary>
    public void Damage(string pod)
    {
        Kill(pod);
        var folder = Path.Combine(Folder, pod, "data", "appendonlydir");
        using var file = File.OpenWrite(Directory.GetFiles(folder, "*.incr.aof").Single());
        file.Position = file.Length / 2;
        file.Write("damaged-damaged-damaged-damaged"u8);
    }

    /// <summary>Waits until its start.sh has ended, as a container does before it restarts.</summary>
    public async Task EndsAsync(string pod, CancellationToken deadline)
    {
        await _running[pod].WaitForExitAsync(deadline);
        Kill(pod);
    }

    /// <summary>What it has printed, nothing as long as it hasn't begun.</summary>
    public string Log(string pod)
    {
        var file = Path.Combine(Folder, pod, "log");
        return File.Exists(file) ? File.ReadAllText(file) : "";
    }

    public void Dispose()
    {
        foreach (var pod in _running.Keys.ToList())
            Kill(pod);
        Directory.Delete(Folder, recursive: true);
    }

    private string Local(string pod, string text) => text
        .Replace(Logins.Folder, Access)
        .Replace("/etc/redisinfra-set", Path.Combine(Folder, "set"))
        .Replace("/etc/redisinfra", Path.Combine(Folder, pod, "etc"))
        .Replace("/run/redisinfra", Path.Combine(Folder, pod, "run"))
        .Replace("/tmp/redisinfra", Path.Combine(Folder, pod, "tmp/redisinfra"))
        .Replace("/data", Path.Combine(Folder, pod, "data"))
        .Replace("bind * -::*", $"bind {pod}")
        .Replace("--bind '*' '-::*'", $"--bind {pod}")
        .Replace("127.0.0.1", pod);

    private Process Launch(string pod, string script, IReadOnlyDictionary<string, string> environment)
    {
        var folder = Path.Combine(Folder, pod);
        var start = new ProcessStartInfo(
            "setsid", ["sh", "-c", $"exec sh {folder}/etc/{script} >> {folder}/log 2>&1"])
        {
            WorkingDirectory = folder,
        };
        start.Environment["POD_NAME"] = pod[..pod.LastIndexOf('.')];
        start.Environment["REDIS_DOMAIN"] = pod[(pod.LastIndexOf('.') + 1)..];
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        return Process.Start(start)!;
    }
}
