using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Provider.Security;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Rollout;

/// <summary>
/// Each emergency of docs/how-to/emergencies.md ends after one edit and one up, with all keys. The deployments have TLS
/// and backups, and only the supplied pipeline and its Role change them.
/// </summary>
public class DrillJourney(Journey.State state) : Journey(state)
{
    private const int Keys = 100;

    /// <summary>Each of these hash tags is in another shard.</summary>
    private static readonly string[] s_tags = ["{a}", "{b}", "{c}"];
    private static readonly TimeSpan s_validity = TimeSpan.FromDays(90);

    private static readonly KeyPair s_ca =
        CertificateMaker.CreateCa("Company", TimeProvider.System.GetUtcNow().AddDays(-2), s_validity);

    private readonly List<Task> _attacks = [];
    private volatile bool _isOver;

    /// <summary>Each deployment has the name of its topology.</summary>
    protected virtual string[] Topologies => ["standalone"];

    [Step]
    public Task Up_CrashLoop_EndsItWithMoreMemory() => DrillAsync(async name =>
    {
        await CrashAsync(name, mebibytes: 128);
        Project.Set($"{name}.resources.memory", "256Mi");
    });

    [Step]
    public Task Up_FullServer_AcceptsWritesWithMoreMemory() => DrillAsync(async name =>
    {
        await WriteUntilAsync(await MasterAsync(name, s_tags[0]), "OOM");
        Project.Set($"{name}.resources.memory", "320Mi");
    });

    [Step]
    public Task Up_FullDisk_EnlargesIt() => DrillAsync(async name =>
    {
        var master = await MasterAsync(name, s_tags[0]);
        foreach (var pod in await Project.PodsAsync(CliProject.MemberLabels(name)))
            await PodFaults.FillDiskAsync(await Project.VolumeAsync(pod.Name, name));
        await WriteUntilAsync(master, "MISCONF");
        Project.Set($"{name}.storage.claims.size", "600Mi");
    });

    [Step]
    public Task Up_TooManyClients_RaisesTheLimit() => DrillAsync(async name =>
    {
        await ConnectUntilRefusedAsync(name);
        Project.Set($"{name}.config.maxclients", "'120'");
    });

    [Step]
    public Task Up_CertificateHasExpired_LoadsTheRenewedOne() => DrillAsync(async name =>
    {
        await IssueCertificateAsync(name, isExpired: true);

        // Otherwise, a kubelet takes up to a minute to update the files of a Secret.
        await Project.KubectlAsync("annotate", "pods", "-l", CliProject.MemberLabels(name), "drill=expired");
        await ConnectUntilRefusedAsync(name, keepsConnections: false);
        await IssueCertificateAsync(name);
    });

    [Step]
    public Task Up_ImageCannotBePulled_ReplacesThePods() => DrillAsync(async name =>
    {
        var members = CliProject.MemberLabels(name);
        await Project.KubectlAsync("set", "image", "statefulset", "-l", members, "redis=lab/missing:1");
        await Project.DeletePodsAsync("-l", members);
        Project.Set($"{name}.image", "docker.io/lab/redis:8.8.0");
    });

    /// <summary>A pipeline often has no ClusterRole.</summary>
    protected override bool HasClusterRole => false;

    protected override async Task DeployAsync()
    {
        foreach (var name in Topologies)
        {
            await Project.CreateClaimAsync($"backups-{name}");
            await IssueCertificateAsync(name);
        }

        Project.WriteDeployments(Topologies.Select(name => (name, LinesOf(name))));
        await RunPipelineAsync();
    }

    private static string LinesOf(string name) => $$"""
        topology: {{name}}
        image: docker.io/lab/redis:8.8
        resources: { cpu: 20m, memory: 128Mi }
        storage: { claims: { size: 300Mi, storageClass: lab-disk } }
        config: { maxclients: "60" }
        tls: { secretName: company-{{name}} }
        backups: { to: { claim: { name: backups-{{name}} } }, schedule: {{BackupLab.InTwelveHours}} }
        {{(name == "sentinel" ? "replicas: 1\nproxy: { replicas: 1 }" : "")}}
        """;

    private async Task RunPipelineAsync()
    {
        var command = Find(".github/workflows/deploy.yml", "dotnet redisinfra (.*)");
        (await Project.RunAsync(command.Replace(" --stack \"$STACK\"", ""))).Succeeded();
    }

    private async Task DrillAsync(Func<string, Task> breakAndEdit)
    {
        var prefix = $"{Guid.NewGuid():N}";
        var shards = Topologies.SelectMany(_ => s_tags, (name, tag) => (name, tag)).ToList();
        foreach (var (name, tag) in shards)
            await (await MasterAsync(name, tag)).WriteAsync(tag + prefix, Keys, Poll.Healing);

        try
        {
            foreach (var name in Topologies)
                await breakAndEdit(name);
            await RunPipelineAsync();
        }
        finally
        {
            _isOver = true;
            await Task.WhenAll(_attacks);
        }

        foreach (var (name, tag) in shards)
            Assert.Equal(Keys, await (await MasterAsync(name, tag)).CountAsync(tag + prefix, Keys));
        (await Project.RunAsync("status")).Succeeded();
        foreach (var name in Topologies)
            await (await MasterAsync(name, s_tags[0])).AskAsync("FLUSHALL");

        // Open connections would count against maxclients in the next step.
        foreach (var client in Project.Owned.OfType<ProxyClient>())
            await client.DisposeAsync();
    }

    /// <summary>An application keeps retrying a transaction that briefly needs more memory than a pod has.</summary>
    private async Task CrashAsync(string name, int mebibytes)
    {
        var keys = Enumerable.Range(0, mebibytes / 8).Select(number => $"{s_tags[0]}large{number}").ToList();
        var script = "for _, key in ipairs(KEYS) do redis.call('SETRANGE', key, 8 * 2^20, 'x') end "
            + "return redis.call('DEL', unpack(KEYS))";
        _attacks.Add(RetryAsync());
        await Poll.UntilAsync(
            async () => (await Project.ListAsync("Pod", CliProject.MemberLabels(name)))
                .Any(pod => (int?)pod["status"]!["containerStatuses"]?[0]!["restartCount"] >= 2),
            Poll.Healing, () => $"a crash loop in {name}");

        async Task RetryAsync()
        {
            using var retries = new PeriodicTimer(TimeSpan.FromSeconds(5));
            while (!_isOver && await retries.WaitForNextTickAsync())
            {
                foreach (var client in await ConnectAsync(name))
                {
                    await using (client)
                        await client.AskAsync(["EVAL", script, $"{keys.Count}", .. keys]);
                }
            }
        }
    }

    private static Task WriteUntilAsync(ProxyClient master, string error)
    {
        var value = new string('x', 50_000);
        return Poll.UntilAsync(
            async () =>
            {
                var writes = Enumerable.Range(0, 20).Select(
                    _ => RespCommand.Create("SET", $"{s_tags[0]}{Guid.NewGuid()}", value));
                return (await master.SendAsync([.. writes])).Any(reply => reply.IsError && reply.ErrorCode == error);
            },
            Poll.Healing, () => $"the error {error}");
    }

    private Task ConnectUntilRefusedAsync(string name, bool keepsConnections = true) => Poll.UntilAsync(
        async () =>
        {
            var clients = (await ConnectAsync(name)).Select(Project.Own);
            var command = keepsConnections ? "PING" : "QUIT";
            var answers = await Task.WhenAll(clients.Select(client => client.AskAsync(command)));
            return answers.All(answer => answer is null);
        },
        Poll.Healing, () => $"all servers of {name} to refuse new clients");

    private async Task<ProxyClient> MasterAsync(string name, string tag)
    {
        var clients = (await ConnectAsync(name)).Select(Project.Own).ToList();
        bool[] accepts = [];
        await Poll.UntilAsync(
            async () => (accepts = await Task.WhenAll(clients.Select(one => one.TrySetAsync(tag, "")))).Contains(true),
            TimeSpan.FromMinutes(1), () => $"a master of {name} that accepts writes");
        return clients[Array.IndexOf(accepts, true)];
    }

    /// <summary>A new client for each of a deployment's servers.</summary>
    private async Task<ProxyClient[]> ConnectAsync(string name)
    {
        var (user, password) = await Project.AdminLoginAsync(name);
        var tls = TlsSettings.FromSecret(new Dictionary<string, string> { ["ca.crt"] = s_ca.Certificate });
        var pods = await Project.PodsAsync(CliProject.MemberLabels(name));
        return [.. pods.Select(pod => new ProxyClient(pod.Address, 6380, password, user) { Tls = (tls, name) })];
    }

    /// <summary>Does the work of the company's CA, whose certificates have been valid since yesterday.</summary>
    private Task IssueCertificateAsync(string name, bool isExpired = false)
    {
        var domain = $"{Project.Namespace}.svc.cluster.local";
        string[] hosts = ["*", $"*.{name}-nodes", $"*.{name}-sentinels"];
        string[] names = [name, $"*.{Project.Namespace}.svc", .. hosts.Select(host => $"{host}.{domain}")];
        var yesterday = TimeProvider.System.GetUtcNow().AddDays(-1);
        var server = CertificateMaker.CreateServer(
            s_ca, names, yesterday, isExpired ? TimeSpan.FromHours(1) : s_validity);
        var files = new JsonObject
        {
            ["tls.crt"] = server.Certificate,
            ["tls.key"] = server.PrivateKey,
            ["ca.crt"] = s_ca.Certificate,
        };
        return Project.ApplyAsync($$"""
            { "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "company-{{name}}" },
              "stringData": {{files}} }
            """);
    }

    private static string Find(string file, string pattern) =>
        Regex.Match(File.ReadAllText(Path.Combine(Repository.Root, file)), pattern).Groups[1].Value;
}

[Trait("Category", "Soak")]
public sealed class DrillSoakJourney(Journey.State state) : DrillJourney(state)
{
    protected override string[] Topologies => ["sentinel", "cluster"];
}
