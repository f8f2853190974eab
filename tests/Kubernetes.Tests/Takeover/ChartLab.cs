using RedisInfra.Admin.Takeover;
using RedisInfra.Kubernetes;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/take-over.md: the deployment "orders" takes over the release of a chart.</summary>
public abstract class ChartLab(ITestOutputHelper output, Chart chart) : TakeoverLab(output)
{
    /// <summary>Enough for a copy in many batches while clients write. The benchmark takes over a million.</summary>
    private const int KeyCount = 20_000;

    private (long Keys, long Sum, int Libraries) _digest;
    private List<string> _rolesAtSwitch = [];

    private protected ServerAccess Access { get; set; } =
        new() { Login = chart.Secret is null ? null : new(null, Chart.Password) };

    private protected HelmRelease Helm => new(Project, chart);

    private protected ChartServers Old => new(Project, chart, Access);

    private static string Ours => CliProject.MemberLabels("orders");

    private ManyKeys OldKeys => new(Project, Access);

    private int OurPort => Access.Tls is null ? 6379 : 6380;

    protected async Task InstallAsync(int keys = KeyCount, params string[] values)
    {
        await Helm.InstallAsync(values);
        await FillAsync(keys);
    }

    protected async Task FillAsync(int keys = KeyCount)
    {
        await Old.WorkAsync();
        await OldKeys.FillAsync(chart.Servers, keys);
        _digest = await OldKeys.DigestAsync(chart.Servers);
    }

    protected Task StartClientsAsync() =>
        StartClientsAsync(chart.ConnectionString, chart.IsCluster ? ",cluster=yes" : "");

    /// <summary>Writes the stack file.</summary>
    /// <param name="topology">The topology, and further lines of the deployment after semicolons.</param>
    /// <param name="takeOver">Further settings of <c>takeOver</c>.</param>
    protected void Write(string topology, params string[] takeOver) => Project.WriteDeployment("orders", $$"""
        topology: {{topology.Replace("; ", "\n")}}
        {{chart.Login}}
        resources: { cpu: 20m }
        storage: { claims: { size: 1Gi } }
        aliases: [ {{string.Join(", ", chart.Aliases)}} ]
        takeOver:
          service: {{chart.Source}}
          {{string.Join("\n  ", takeOver.Prepend(LongPause))}}
        """);

    protected void EditStackFile(string text, string replacement)
    {
        var stackFile = File.ReadAllText(Project.StackFile);
        Assert.Contains(text, stackFile);
        File.WriteAllText(Project.StackFile, stackFile.Replace(text, replacement));
    }

    /// <summary>The record of the takeover's progress; "" before the takeover begins.</summary>
    protected async Task<string> RecordAsync() =>
        (await Project.GetAsync("Secret", "orders-takeover")).SecretText("record") ?? "";

    protected async Task HasAllKeysAsync() =>
        Assert.Equal(_digest, await new ManyKeys(Project, Access, OurPort).DigestAsync(Ours));

    /// <summary>After the switch, does everything that could bring an old server back.</summary>
    protected async Task DisturbAsync()
    {
        await Old.EndContainersAsync();
        await Project.DeletePodsAsync((await Project.NodePodsAsync(chart.Servers))[0].Name);
        await Old.AreStoppedAsync();

        (await Helm.UpgradeAsync()).Failed("conflict");
        await Old.AreStoppedAsync();
        await AliasesLeadToUsAsync();
        (await Project.RunAsync("status")).Succeeded().Says("RI8030");

        await Helm.ForceAsync();
        (await Project.RunAsync("status")).ExitedWith(1, chart.Aliases[0]);
        await Old.AreStoppedAsync();
        (await Project.UpAsync()).Succeeded();
        await AliasesLeadToUsAsync();
    }

    /// <summary>Removes the leftovers, and checks that neither the clients nor the deployment have suffered.</summary>
    /// <param name="kept">The objects of the release that must stay besides the aliases, each as "kind/name".</param>
    protected async Task FinishAsync(params string[] kept)
    {
        (await Project.RunAsync("takeover finish", "orders", "--yes")).Succeeded();
        var stackFile = await File.ReadAllTextAsync(Project.StackFile);
        Assert.DoesNotContain("takeOver:", stackFile);
        Assert.DoesNotContain("passwordSecret:", stackFile);
        Assert.DoesNotContain(Chart.Password, stackFile);
        (await Project.UpAsync()).Succeeded();

        await OnlyRemainAsync([.. kept, .. chart.Aliases.Select(alias => $"Service/{alias}")]);
        Assert.Equal("", await RecordAsync());
        await AliasesLeadToUsAsync();
        await ClientsWentOnAsync();
        await HasAllKeysAsync();
        Assert.Equal(_rolesAtSwitch, await OurRolesAsync());
        (await Project.RunAsync("status")).Succeeded();
    }

    /// <summary>Switches, goes back, and checks that the release is as it was, also after a restart.</summary>
    protected async Task SwitchAndRollBackAsync(bool forcesRelease = false)
    {
        var settings = await Old.SettingsAsync();
        await StartClientsAsync();
        var pods = await OldPodUidsAsync();
        await SwitchAsync();
        if (forcesRelease)
            await Helm.ForceAsync();

        await RollBackAsync();
        foreach (var pod in await Project.PodsAsync(Ours))
            Assert.NotEqual("OK", await Old.AskAsync(pod.Address, "SET probe new"));
        await IsAsBeforeAsync();
        await Task.WhenAll(Clients.Select(client => client.GoesOnAsync()));
        Assert.Equal(pods, await OldPodUidsAsync());

        await Old.RestartAsync();
        await IsAsBeforeAsync();

        // Helm would create a deleted Service again, so the check after destroy comes first.
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        await IsAsBeforeAsync();
        (await Helm.UpgradeAsync("--wait")).Succeeded();
        await IsAsBeforeAsync();

        async Task IsAsBeforeAsync()
        {
            await Old.WorkAsync();
            Assert.Equal(_digest, await OldKeys.DigestAsync(chart.Servers));
            Assert.Equal(settings, await Old.SettingsAsync());
        }
    }

    protected async Task AliasesLeadToUsAsync()
    {
        foreach (var alias in chart.Aliases)
        {
            var address = await Project.AddressAsync(alias);
            var reply = "";
            // No old server runs, so only a new server can accept the write.
            await Poll.UntilAsync(
                async () => (reply = await Old.AskAsync(address, "SET probe new")) == "OK", Poll.Healing,
                () => $"a write through {alias}, which says: {reply}");
        }
    }

    private protected async Task<CliResult> SwitchAsync()
    {
        var result = await UpAsync();
        await Old.AreStoppedAsync();
        _rolesAtSwitch = await OurRolesAsync();
        return result;
    }

    protected Task<string> OldPodUidsAsync() =>
        Project.KubectlAsync("get", "pods", "-l", chart.Servers, "-o", "jsonpath={.items[*].metadata.uid}");

    private protected async Task<CliResult> RollBackAsync() =>
        (await Project.RunAsync("takeover rollback", "orders", "--accept-data-loss", "--yes")).Succeeded();

    private protected async Task<CliResult> InspectAsync(params string[] options)
    {
        string[] arguments = ["inspect", "--service", chart.Source, "-n", Project.Namespace, "--name", "orders"];
        await using var run = new CliRun(CliRun.Launcher, [.. arguments, .. options], Project.Environment);
        return (await run.EndAsync(CliProject.Limit)).Succeeded();
    }

    /// <summary>A server gets a new replication id with each promotion, so even a short demotion shows.</summary>
    private async Task<List<string>> OurRolesAsync()
    {
        string[] fields = ["run_id", "role", "master_replid"];
        List<string> roles = [];
        foreach (var pod in await Project.PodsAsync(Ours))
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
                var others = await Project.KubectlAsync("get", "roles,rolebindings,replicasets", "-o", "name");
                var all = (await Project.ObjectsAsync()).Keys.Concat(others.Split('\n'));
                found = [.. all.Where(name => name.Contains(Chart.Release))];
                return found.SetEquals(expected);
            },
            Poll.Healing, () => $"only {string.Join(' ', expected)}, but there is {string.Join(' ', found)}");
    }
}
