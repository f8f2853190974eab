using System.Diagnostics;
using System.Text.RegularExpressions;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Bench.Cluster;

/// <summary>
/// Adds a fourth shard with <c>up</c> on the lab, with and without 50 ms to the API server. The time is that of the
/// whole command, with its preview and the start of the new pod.
/// </summary>
internal sealed partial class DistanceBench(SlotBenchOptions options, string image)
{
    private const string Namespace = "redisinfra-bench-distance";
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-bench-").FullName;
    private readonly string _password = $"bench-{Guid.NewGuid():N}";

    public async Task<Comparison> RunAsync(CancellationToken cancellationToken)
    {
        var lab = await File.ReadAllTextAsync(LabScripts.Kubeconfig, cancellationToken);
        var server = new Uri(Server().Match(lab).Value);
        using var proxy = new DelayProxy(server.Host, server.Port);
        await WriteAsync("kubeconfig", Server().Replace(lab, $"https://127.0.0.1:{proxy.Port}"));
        await WriteAsync("Pulumi.yaml", "name: redis-infra\nruntime: dotnet\n");
        await KubectlAsync("create", "namespace", Namespace);
        try
        {
            return await MeasureAsync(proxy, cancellationToken);
        }
        finally
        {
            await KubectlAsync("delete", "statefulset,pod", "--namespace", Namespace, "--all", "--now");
            await KubectlAsync("delete", "namespace", Namespace);
            Directory.Delete(_folder, recursive: true);
        }
    }

    private async Task<Comparison> MeasureAsync(DelayProxy proxy, CancellationToken cancellationToken)
    {
        var client = await ProviderEnvironment.OpenSharedAsync(
            new(Namespace, null, LabScripts.Kubeconfig, null, KeepsPvcs: false), cancellationToken);
        await using var nodes = new ClusterConnections(new PodConnector(client), new() { Password = _password });
        Member[] members = [.. Enumerable.Range(0, 4).Select(i => new Member($"far-{i}-0", i, 0, $"far-{i}-0", 6379))];
        var cluster = new BenchCluster(nodes, members, options.Keys);
        var result = new Comparison([], []);
        for (var run = 0; run < 2 * options.Runs; run++)
        {
            proxy.RoundTrip = TimeSpan.Zero;
            await UpAsync(3, ["--skip-preview"], cancellationToken);
            if (run == 0)
                await cluster.FillAsync(3, cancellationToken);

            var (samples, delayMs) = run % 2 == 0 ? (result.Ours, 50) : (result.Theirs, 0);
            proxy.RoundTrip = TimeSpan.FromMilliseconds(delayMs);
            var up = await UpAsync(4, [], cancellationToken);
            await cluster.VerifyAsync(4, cancellationToken);
            samples.Add(new Sample(up.Elapsed));
            options.Say($"  {delayMs} ms: {up.Elapsed.TotalSeconds:0.0} s, {Moved().Match(up.Output)}");
        }
        return result;
    }

    private async Task<MeasuredProcess> UpAsync(int shards, string[] more, CancellationToken cancellationToken)
    {
        await WriteAsync("Pulumi.far.yaml", $$"""
            config:
              kubernetes:namespace: {{Namespace}}
              redis-infra:redis:
                far:
                  topology: cluster
                  shards: {{shards}}
                  replicasPerShard: 0
                  image: {{image}}
                  password: {{_password}}
                  storage: { claims: { size: 2Gi } }
                  resources: { cpu: 50m, memory: 512Mi }
            """);
        var start = new ProcessStartInfo(
            Path.Combine(Repository.Root, "redisinfra"), ["up", "--cwd", _folder, "--stack", "far", "--yes", .. more]);
        start.Environment["KUBECONFIG"] = Path.Combine(_folder, "kubeconfig");
        start.Environment["PULUMI_BACKEND_URL"] = $"file://{_folder}";
        start.Environment["PULUMI_CONFIG_PASSPHRASE"] = _password;
        return await MeasuredProcess.SucceedAsync(start, cancellationToken);
    }

    private Task WriteAsync(string file, string text) => File.WriteAllTextAsync(Path.Combine(_folder, file), text);

    private static Task<MeasuredProcess> KubectlAsync(params string[] arguments) => MeasuredProcess.SucceedAsync(
        new("kubectl", ["--kubeconfig", LabScripts.Kubeconfig, .. arguments]),
        CancellationToken.None);

    [GeneratedRegex(@"https://[\d.]+:\d+")]
    private static partial Regex Server();

    [GeneratedRegex(@"[\d,]+ keys moved in .*")]
    private static partial Regex Moved();
}
