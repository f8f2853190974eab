using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Changes;

/// <summary>Each emergency of docs/how-to/emergencies.md ends after one edit and one up, with all keys.</summary>
public sealed class DrillTests(Drill drill) : IClassFixture<Drill>, IAsyncLifetime
{
    private const int Keys = 100;

    /// <summary>Each of these hash tags is in another shard.</summary>
    private static readonly string[] s_tags = ["{a}", "{b}", "{c}"];

    private readonly string _prefix = $"{Guid.NewGuid():N}";
    private readonly List<ProxyClient> _clients = [];
    private readonly List<Task> _attacks = [];
    private volatile bool _isOver;

    public enum Emergency { CrashLoop, FullServer, FullDisk, MaxClients, ExpiredCertificate, BadImage }

    public static TheoryData<Emergency> All => [.. Enum.GetValues<Emergency>()];

    private CliProject Project => drill.Project;

    [LabTheory]
    [InlineData(Emergency.CrashLoop, "standalone")]
    [InlineData(Emergency.FullServer, "standalone")]
    [InlineData(Emergency.FullDisk, "cluster")]
    [InlineData(Emergency.MaxClients, "cluster")]
    [InlineData(Emergency.ExpiredCertificate, "sentinel")]
    [InlineData(Emergency.BadImage, "sentinel")]
    public Task Up_EmergencyInOneTopology_RepairsIt(Emergency emergency, string topology) =>
        RunAsync(emergency, drill.Deployments.Single(settings => settings.Name == topology));

    [LabTheory]
    [MemberData(nameof(All))]
    [Trait("Category", "Soak")]
    public Task Up_EmergencyInAllTopologies_RepairsIt(Emergency emergency) => RunAsync(emergency, drill.Deployments);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _isOver = true;
        await Task.WhenAll(_attacks);
        foreach (var client in _clients)
            await client.DisposeAsync();
    }

    private async Task RunAsync(Emergency emergency, params Drill.Settings[] deployments)
    {
        var shards = deployments.SelectMany(_ => s_tags, (settings, tag) => (settings.Name, Tag: tag)).ToList();
        foreach (var (name, tag) in shards)
            await (await MasterAsync(name, tag)).WriteAsync(tag + _prefix, Keys, Poll.Healing);
        foreach (var settings in deployments)
            await BreakAndEditAsync(emergency, settings);

        (await drill.DeployAsync()).Succeeded();

        _isOver = true;
        await Task.WhenAll(_attacks);
        foreach (var (name, tag) in shards)
            Assert.Equal(Keys, await (await MasterAsync(name, tag)).CountAsync(tag + _prefix, Keys));
        (await Project.RunAsync("status")).Succeeded();
        foreach (var settings in deployments)
            await (await MasterAsync(settings.Name, s_tags[0])).AskAsync("FLUSHALL");
    }

    private async Task BreakAndEditAsync(Emergency emergency, Drill.Settings settings)
    {
        var name = settings.Name;
        switch (emergency)
        {
            case Emergency.CrashLoop:
                await CrashAsync(name, settings.MemoryMebibytes);
                settings.MemoryMebibytes *= 2;
                break;
            case Emergency.FullServer:
                await WriteUntilAsync(await MasterAsync(name, s_tags[0]), "OOM");
                settings.MemoryMebibytes += 64;
                break;
            case Emergency.FullDisk:
                await FillDisksAsync(name);
                settings.DiskMebibytes *= 2;
                break;
            case Emergency.MaxClients:
                await ConnectUntilRefusedAsync(name);
                settings.MaxClients *= 2;
                break;
            case Emergency.ExpiredCertificate:
                await drill.IssueCertificateAsync(settings, isExpired: true);
                await ConnectUntilRefusedAsync(name, keepsConnections: false);
                await drill.IssueCertificateAsync(settings);
                break;
            case Emergency.BadImage:
                var members = CliProject.MemberLabels(name);
                await Project.KubectlAsync("set", "image", "statefulset", "-l", members, "redis=lab/missing:1");
                await Project.DeletePodsAsync("-l", members);
                settings.Image = "docker.io/lab/redis:8.8.0";
                break;
        }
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
                foreach (var client in await drill.ConnectAsync(name))
                {
                    await using (client)
                        await client.AskAsync(["EVAL", script, $"{keys.Count}", .. keys]);
                }
            }
        }
    }

    private async Task FillDisksAsync(string name)
    {
        var master = await MasterAsync(name, s_tags[0]);
        foreach (var pod in await Project.PodsAsync(CliProject.MemberLabels(name)))
            await PodFaults.FillDiskAsync(await Project.VolumeAsync(pod.Name, name));
        await WriteUntilAsync(master, "MISCONF");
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
            var clients = await drill.ConnectAsync(name);
            _clients.AddRange(clients);
            var command = keepsConnections ? "PING" : "QUIT";
            var answers = await Task.WhenAll(clients.Select(client => client.AskAsync(command)));
            return answers.All(answer => answer is null);
        },
        Poll.Healing, () => $"all servers of {name} to refuse new clients");

    private async Task<ProxyClient> MasterAsync(string name, string tag)
    {
        var clients = await drill.ConnectAsync(name);
        _clients.AddRange(clients);
        bool[] accepts = [];
        await Poll.UntilAsync(
            async () => (accepts = await Task.WhenAll(clients.Select(one => one.TrySetAsync(tag, "")))).Contains(true),
            TimeSpan.FromMinutes(1), () => $"a master of {name} that accepts writes");
        return clients[Array.IndexOf(accepts, true)];
    }
}
