using RedisInfra.Admin.Takeover;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Takeover;

namespace Lab.Tests.Takeover;

/// <summary>The steps of docs/how-to/take-over.md: the deployment "orders" takes over the release of a chart.</summary>
internal sealed class ChartTakeover(CliProject project, Chart chart) : IAsyncDisposable
{
    private ServerAccess _access = new() { Login = chart.HasPassword ? new(null, Chart.Password) : null };
    private (long Keys, long Sum, int Libraries) _digest;
    private List<string>? _rolesAtSwitch;

    public HelmRelease Helm { get; } = new(project, chart);

    public ChartServers Old => new(project, chart, _access);

    private static string Ours => CliProject.MemberLabels("orders");

    private ManyKeys OldKeys => new(project, _access);

    private int OurPort => chart.HasTls ? 6380 : 6379;

    private string CaFile => Path.Combine(project.Folder, "ca.crt");

    /// <summary>Installs and fills the release, and declares the rehearsal that <c>inspect</c> proposes.</summary>
    /// <param name="keys">The default is enough for a copy in many batches. The benchmark takes over a million.</param>
    public async Task InstallAsync(int keys = 20_000)
    {
        await Helm.InstallAsync();
        if (chart.HasTls)
        {
            var ca = await project.SecretAsync(Chart.Certificate, "ca.crt");
            await File.WriteAllTextAsync(CaFile, ca);
            _access = _access with { Tls = new() { CaCertificate = ca, SkipNameCheck = true } };
        }

        await Old.WorkAsync();
        await OldKeys.FillAsync(chart.Servers, keys);
        _digest = await OldKeys.DigestAsync(chart.Servers);

        await InspectAsync();
        project.Set("orders.clients", "[ cidr: 10.250.0.0/24, podLabels: { app.kubernetes.io/name: application } ]");
        project.Set("orders.resources.cpu", "20m");
        project.Set("orders.takeover.maxPause", Writers.MaxPause);
        foreach (var (path, value) in chart.Settings)
            project.Set($"orders.{path}", value);
    }

    public async Task<Writers> StartWritersAsync()
    {
        var writers = project.Own(new Writers(project));
        var connectionString = $"{chart.Aliases[0]}:{chart.ClientOptions}";
        await writers.StartAsync(chart.HasTls ? $"{connectionString} {CaFile}" : connectionString, chart.IsCluster);
        return writers;
    }

    /// <summary>Runs <c>up</c> with its preview. Neither the output nor the state may show the password.</summary>
    public async Task<CliResult> UpAsync()
    {
        var result = (await project.RunAsync("up", "--yes")).Succeeded();
        Assert.DoesNotContain(Chart.Password, result.Output);

        // The folder of the state has the name of the project, which inspect has chosen.
        var states = Directory.GetFiles(project.Folder, $"{CliProject.Stack}.json", SearchOption.AllDirectories);
        Assert.DoesNotContain(Chart.Password, File.ReadAllText(Assert.Single(states)));
        return result;
    }

    /// <summary>Starts the takeover, and kills all its processes some time after its record is as expected.</summary>
    public async Task KillUpAsync(Func<TakeoverRecord?, bool> isReached, TimeSpan delay = default)
    {
        project.Set("orders.takeover.rehearse", null);
        await using var run = project.Start("up", "--yes", "--skip-preview");
        await Poll.UntilAsync(
            async () => run.HasExited || isReached(await RecordAsync()), CliProject.Limit, () => run.Text);
        await Task.Delay(delay);
        if (run.HasExited)
            (await run.EndAsync(CliProject.Limit)).Succeeded();
        await run.KillAllAsync();
    }

    /// <summary>Switches the clients to the new servers, unless an earlier step has done that.</summary>
    public async Task EnsureSwitchedAsync()
    {
        if (_rolesAtSwitch is not null)
            return;

        project.Set("orders.takeover.rehearse", null);
        // A Sentinel that reaches its own pod through a Service has the address of the node, which is no server.
        Assert.DoesNotContain("can't be asked", (await UpAsync()).Output);
        await OnlyNewServersServeAsync();
        _rolesAtSwitch = await OurRolesAsync();
    }

    /// <summary>Switches, goes back, and destroys the deployment. The release must then be as it was.</summary>
    public async Task SwitchAndRollBackAsync()
    {
        var settings = await Old.SettingsAsync();
        var pods = await OldPodUidsAsync();
        await using (var writers = await StartWritersAsync())
        {
            await EnsureSwitchedAsync();
            await using var newWriters = await StartWritersAsync();
            await writers.LostNothingAsync();

            (await project.RunAsync("takeover rollback", "orders", "--accept-data-loss", "--yes")).Succeeded();
            _rolesAtSwitch = null;
            foreach (var pod in await project.PodsAsync(Ours))
                Assert.NotEqual("OK", await Old.AskAsync(pod.Address, "SET probe new", OurPort));
            await IsAsBeforeAsync();
            await newWriters.GoOnAsync();
            Assert.Equal(pods, await OldPodUidsAsync());
        }

        await Old.RestartAsync();
        await IsAsBeforeAsync();

        // Helm would create a deleted Service again, so the check after destroy comes first.
        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        await IsAsBeforeAsync();
        (await Helm.UpgradeAsync("--wait")).Succeeded();
        await IsAsBeforeAsync();

        // The next takeover would find the keys and the fence of this one.
        await project.KubectlAsync("delete", "pvc", "-l", "app.kubernetes.io/instance=orders");

        async Task IsAsBeforeAsync()
        {
            await Old.WorkAsync();
            Assert.Equal(_digest, await OldKeys.DigestAsync(chart.Servers));
            Assert.Equal(settings, await Old.SettingsAsync());
        }
    }

    /// <summary>After the switch, does everything that could bring an old server back.</summary>
    public async Task DisturbAsync()
    {
        await using var writers = await StartWritersAsync();
        await project.DeletePodsAsync((await project.NodePodsAsync(chart.Servers))[0].Name);
        await Old.AreStoppedAsync();

        (await Helm.UpgradeAsync()).Failed("conflict");
        await OnlyNewServersServeAsync();
        (await project.RunAsync("status")).Succeeded().Says("RI8030");

        await Helm.ForceAsync();
        (await project.RunAsync("status")).ExitedWith(1, "RI8031", chart.Aliases[0]);
        await Old.AreStoppedAsync();
        (await project.UpAsync()).Succeeded();

        await OnlyNewServersServeAsync();
        await writers.LostNothingAsync();
        Assert.False((await RecordAsync())!.WasWritableAgain);
    }

    /// <summary>Follows the clean-up, and checks that neither the clients nor the deployment have suffered.</summary>
    /// <param name="removeRedis">Takes Redis out of the release.</param>
    /// <param name="kept">The objects of the release that must stay besides the aliases, each as "kind/name".</param>
    public async Task CleanUpAsync(Func<Task> removeRedis, params string[] kept)
    {
        await using var writers = await StartWritersAsync();
        var workloads = (await RecordAsync())!.Workloads;
        var pvcs = workloads.SelectMany(workload => workload.Pvcs).ToArray();
        await removeRedis();
        await Poll.UntilAsync(
            async () => (await project.PodsAsync(chart.Servers)).Count == 0, Poll.Healing, () => "the old pods to go");
        (await project.RunAsync("status")).Succeeded().Says(["RI8030", .. pvcs]);
        if (pvcs.Length > 0)
            await project.KubectlAsync(["delete", "pvc", .. pvcs]);
        project.Set("orders.takeover", null);
        (await project.UpAsync()).Succeeded();

        kept = [.. kept, .. workloads.SelectMany(workload => workload.Secrets).Select(name => $"Secret/{name}")];
        await OnlyRemainAsync([.. kept, .. chart.Aliases.Select(alias => $"Service/{alias}")]);
        Assert.Null(await RecordAsync());
        await OnlyNewServersServeAsync();
        await writers.LostNothingAsync();
        Assert.Equal(_rolesAtSwitch, await OurRolesAsync());
        (await project.RunAsync("status")).Succeeded();
    }

    /// <summary>The old servers are stopped, the aliases lead to the new servers, and these have all keys.</summary>
    public async Task OnlyNewServersServeAsync()
    {
        var keys = await ManyKeys.OfOursAsync(project, "orders", _access, OurPort);
        Assert.Equal(_digest, await keys.DigestAsync(Ours));
        await Old.AreStoppedAsync();
        foreach (var alias in chart.Aliases)
        {
            var address = await project.AddressAsync(alias);
            var reply = "";
            await Poll.UntilAsync(
                async () => (reply = await Old.AskAsync(address, "SET probe new")) == "OK", Poll.Healing,
                () => $"a write through {alias}, which says: {reply}");
        }
    }

    /// <summary>The record of the takeover's progress; null before and after the takeover.</summary>
    public async Task<TakeoverRecord?> RecordAsync()
    {
        var json = (await project.GetAsync("Secret", "orders-takeover")).SecretText("record");
        return json is null ? null : Document.Read<TakeoverRecord>(json).Value;
    }

    /// <summary>The release goes with the project's namespace.</summary>
    public ValueTask DisposeAsync() => default;

    /// <summary>Replaces the project's files with those that <c>inspect</c> writes.</summary>
    private async Task InspectAsync()
    {
        File.Delete(project.StackFile);
        File.Delete(Path.Combine(project.Folder, "Pulumi.yaml"));
        string[] arguments =
        [
            "inspect", "--service", chart.Source, "-n", project.Namespace, "--name", "orders", "--out", project.Folder,
            "--stack", CliProject.Stack, "--context", Lab.Context,
        ];
        await using var run = new CliRun(CliRun.Launcher, arguments, project.Environment);
        (await run.EndAsync(CliProject.Limit)).Succeeded();
    }

    private async Task<string[]> OldPodUidsAsync() =>
        [.. (await project.PodsAsync(chart.Servers)).Select(pod => pod.Uid)];

    /// <summary>A server gets a new replication id with each promotion, so even a short demotion shows.</summary>
    private async Task<List<string>> OurRolesAsync()
    {
        string[] fields = ["run_id", "role", "master_replid"];
        List<string> roles = [];
        foreach (var pod in await project.PodsAsync(Ours))
        {
            var info = await Old.AskAsync(pod.Address, "INFO server replication", OurPort);
            Assert.Contains("master_replid:", info);
            roles.AddRange(info.Split("\r\n").Where(line => fields.Contains(line.Split(':')[0])));
        }

        return roles;
    }

    /// <summary>Each object of a chart has the release in its name, and so do PVCs and Helm's own Secrets.</summary>
    private Task OnlyRemainAsync(string[] expected)
    {
        HashSet<string> found = [];
        return Poll.UntilAsync(
            async () =>
            {
                var others = await project.KubectlAsync("get", "roles,rolebindings,replicasets", "-o", "name");
                var all = (await project.ObjectsAsync()).Keys.Concat(others.Split('\n'));
                found = [.. all.Where(name => name.Contains(Chart.Release))];
                return found.SetEquals(expected);
            },
            Poll.Healing, () => $"only {string.Join(' ', expected)}, but there is {string.Join(' ', found)}");
    }
}
