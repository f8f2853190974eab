using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>Redis is a dependency of the application's chart, so the release must stay.</summary>
public sealed class SubchartTests(ITestOutputHelper output) : ChartLab(output, Chart.Application)
{
    private const string Application = "shop-application";

    [LabFact]
    public async Task Dependency_UnderLoad_IsDisabledWithoutAnOutage()
    {
        await InstallAsync();
        await StartClientsAsync();
        var applicationPod = await Project.UidAsync($"{Application}-0");
        var address = await Project.AddressAsync("shop-redis-master");
        (await InspectAsync()).Says("subchart", "redis.enabled=false");
        Write("standalone");
        EditStackFile("clients: [", "clients: [ { podLabels: { app.kubernetes.io/name: application } },");
        await SwitchAsync();
        await DisturbAsync();
        (await Project.RunAsync("takeover finish", "orders", "--yes")).Refused("RI8046", "redis.enabled=false");

        var before = await Clients[0].ReportAsync();
        (await Helm.UpgradeAsync("--set", "redis.enabled=false")).Succeeded();
        Assert.Equal("OK", await Old.AskAsync(address, "SET probe new"));
        var history = (await Project.ObjectsAsync()).Keys.Where(name => name.Contains("sh.helm.release"));
        await FinishAsync(
        [
            $"StatefulSet/{Application}", $"Pod/{Application}-0", $"ConfigMap/{Application}", "Secret/shop-redis",
            .. history,
        ]);

        Assert.Equal(before.Errors, (await Clients[0].ReportAsync()).Errors);
        Assert.Equal(applicationPod, await Project.UidAsync($"{Application}-0"));
        (await Helm.UpgradeAsync("--wait")).Succeeded();
        Assert.Equal(address, await Project.AddressAsync("shop-redis-master"));
        // The new pod only becomes ready after a write with the password of the Secret.
        await Project.ReplacePodsAsync($"{Application}-0");
        await RedisReturnsAsync();
    }

    [LabFact]
    public async Task SecretAndService_DeletedAfterTheSwitch_AreReportedAndRestored()
    {
        await InstallAsync();
        Write("standalone");
        await SwitchAsync();

        await Project.KubectlAsync("delete", "secret/shop-redis", "service/shop-redis-master");
        (await Project.RunAsync("preview")).Failed("RI1141", "shop-redis");

        var password = await Project.SecretAsync("orders-auth", "password");
        await Project.KubectlAsync(
            "create", "secret", "generic", "shop-redis", $"--from-literal=redis-password={password}");
        (await Project.UpAsync()).Succeeded();
        await AliasesLeadToUsAsync();
    }

    /// <summary>Without a takeover, nothing fences the old servers, so status must go on reporting them.</summary>
    private async Task RedisReturnsAsync()
    {
        (await Helm.UpgradeAsync("--set", "redis.enabled=true", "--take-ownership", "--server-side=true",
            "--force-conflicts", "--wait")).Succeeded();
        (await Project.UpAsync()).Failed("RI8016");

        EditStackFile("topology: standalone", "topology: standalone\n      allowDataLoss: always");
        (await Project.UpAsync()).Succeeded().Says("RI8041");
        (await Project.RunAsync("status")).ExitedWith(1, "RI8041");

        (await Helm.UpgradeAsync("--set", "redis.enabled=false")).Succeeded();
        await Poll.UntilAsync(async () => await OldPodUidsAsync() == "", Poll.Healing, () => "the end of the old pods");
        (await Project.RunAsync("status")).Succeeded();
    }
}
