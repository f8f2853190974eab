using RedisInfra.Cli.Common;

namespace Lab.Tests;

/// <summary>The running lab. <c>./redisinfra test</c> starts it before the first test.</summary>
/// <remarks>It isn't in Harness, because the namespace Lab would hide an imported class of the same name.</remarks>
public static class Lab
{
    /// <summary>The oldest Redis that is supported. The lab also builds the default images.</summary>
    public const string OldRedisImage = "docker.io/lab/redis:7.0-debian12";

    /// <summary>The default image of Valkey, under a name that doesn't change with its version.</summary>
    public const string ValkeyImage = "docker.io/lab/valkey:default";

    /// <summary>Only a release has a default image of twemproxy.</summary>
    public const string TwemproxyImage = "docker.io/lab/twemproxy:0.5-debian12";

    public const string Context = "lab";

    /// <summary>The address of the first node, for node ports.</summary>
    public const string NodeAddress = "10.250.0.11";

    /// <summary>Below the 25 min after which a run counts as hanging (DotNetTest.HangLimit).</summary>
    public const int TestTimeoutMs = 1_440_000;
    private const int Tries = 5;

    /// <summary>What an API server or its etcd says when the machine keeps them waiting.</summary>
    private static readonly string[] s_passing =
    [
        "etcdserver: request timed out", "etcdserver: leader changed", "TLS handshake timeout", "i/o timeout",
        "context deadline exceeded", "connection refused", "connection reset by peer", "unexpected EOF",
        "the server is currently unable to handle the request", "Client.Timeout exceeded", "was refused - did you",
    ];

    /// <summary>The names of the nodes, which are in zone-a, zone-b and zone-c.</summary>
    public static IReadOnlyList<string> Nodes { get; } = ["node-a", "node-b", "node-c"];

    public static string Kubeconfig => LabScripts.Kubeconfig;

    /// <summary>The folder on this machine that the lab's NFS server exports as /export.</summary>
    public static string NfsExport => Path.Combine(LabScripts.Home, "nfs", "export");

    /// <summary>
    /// Runs kubectl against the lab and returns its output; fails the test when kubectl fails. What only reads is tried
    /// again when the API server was kept waiting.
    /// </summary>
    public static async Task<string> KubectlAsync(params string[] arguments)
    {
        var (exit, output) = await TryKubectlAsync(arguments);
        for (var tries = 1; tries < Tries && exit != 0 && arguments.Contains("get") && IsPassing(output); tries++)
        {
            await Task.Delay(TimeSpan.FromSeconds(2));
            (exit, output) = await TryKubectlAsync(arguments);
        }

        // The output of exec is that of a pod, and a failure there may be about data.
        if (exit != 0 && !arguments.Contains("exec") && IsPassing(output))
            throw new SurroundingsException($"the lab didn't answer kubectl {string.Join(' ', arguments)}: {output}");
        Assert.True(exit == 0, $"kubectl {string.Join(' ', arguments)}: {output}");
        return output;
    }

    /// <summary>Applies the objects of a YAML text.</summary>
    public static async Task ApplyAsync(string manifest, string inNamespace = "default")
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, manifest);
            await KubectlAsync("-n", inNamespace, "apply", "-f", file);
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>With WebSockets, kubectl exec adds warnings to the output on a busy machine.</summary>
    public static Task<(int Exit, string Output)> TryKubectlAsync(params string[] arguments) => RunAsync(
        "env",
        [
            "KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false", "kubectl", "--kubeconfig", Kubeconfig, "--context", Context,
            .. arguments,
        ]);

    /// <summary>
    /// Runs a command as a client outside of the cluster, which reaches node ports and load balancers, but no pods and
    /// no ClusterIPs.
    /// </summary>
    public static Task<(int Exit, string Output)> RunOutsideAsync(params string[] command) =>
        RunAsync("nsenter", ["--net=/run/netns/k8s-outside", .. command]);

    private static async Task<(int Exit, string Output)> RunAsync(string program, string[] arguments)
    {
        var lines = new List<string>();
        var exit = await Child.RunAsync(program, arguments, lines.Add, CancellationToken.None);
        return (exit, string.Join('\n', lines));
    }

    private static bool IsPassing(string output) =>
        s_passing.Any(text => output.Contains(text, StringComparison.Ordinal));
}
