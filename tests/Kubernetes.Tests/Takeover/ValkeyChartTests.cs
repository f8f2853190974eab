using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The Valkey chart: a Deployment without a PVC, a password or a NetworkPolicy.</summary>
public sealed class ValkeyChartTests(ITestOutputHelper output) : ChartLab(output, Chart.Valkey)
{
    private const string Server = "standalone; engine: valkey";

    [LabFact]
    public async Task Release_UnderLoad_IsLeft()
    {
        await InstallAsync();
        await StartClientsAsync();
        Write(Server);

        await SwitchAsync();
        await DisturbAsync();
        await FinishAsync();
    }

    [LabFact]
    public async Task Rollback_AfterTheSwitch_RestoresTheRelease()
    {
        await InstallAsync();
        Write(Server);
        await SwitchAndRollBackAsync();
    }

    [LabFact]
    public async Task Preview_WithAClientThatWillBeCutOff_NamesIt()
    {
        await InstallAsync(keys: 100);
        await using var elsewhere = await CliProject.CreateAsync();
        var address = await Project.AddressAsync("shop-valkey");
        var script = await Old.AskAsync(address, "SCRIPT LOAD return(7)");
        await elsewhere.KubectlAsync(
            "run", "reports", $"--image={Lab.ValkeyImage}", "--", "sh", "-c",
            $"while sleep 1; do echo EVALSHA {script} 0; echo CONFIG GET maxmemory; done | valkey-cli -h {address}");
        await elsewhere.WaitForLogAsync("reports", "maxmemory", container: "reports");

        Write(Server);

        (await Project.RunAsync("preview")).Failed("RI8009", elsewhere.Namespace, "CONFIG GET", "EVALSHA");
    }

    [LabFact]
    public async Task Rollback_AfterTheTemplateHasChanged_KeepsThePodWithTheKeys()
    {
        await InstallAsync();
        var pods = await OldPodUidsAsync();
        Write(Server);
        await SwitchAsync();
        await Project.KubectlAsync("set", "env", "deployment/shop-valkey", "CHANGED=yes");

        (await RollBackAsync()).Says("RI8040");

        await Old.WorkAsync();
        Assert.Equal(pods, await OldPodUidsAsync());
    }
}
