using System.Text.RegularExpressions;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>A master with a replica, as Bitnami's chart installs them by default.</summary>
public sealed class ReplicationChartTests(ITestOutputHelper output) : ChartLab(output, Chart.Replication)
{
    [LabFact]
    public async Task Release_UnderLoad_IsInspected_Rehearsed_AndLeft()
    {
        await InstallAsync();
        await StartClientsAsync();
        await WriteProposedProjectAsync();

        (await UpAsync()).Says("data: orders: rehearses the takeover", "None differs");
        EditStackFile("rehearse: true", "");
        await SwitchAsync();
        await DisturbAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await FinishAsync();
    }

    [LabFact]
    public async Task Rollback_AfterTheSwitch_RestoresTheRelease()
    {
        await InstallAsync();
        Write("standalone");
        await SwitchAndRollBackAsync();
    }

    [LabFact]
    public async Task Release_ForcedBackWithNewStatefulSets_NeedsConsent()
    {
        // The selector of a single server has a further label, which Helm keeps, so its Service would lead nowhere.
        const string Set = "sentinel; replicasPerShard: 1";
        await InstallAsync();
        Write(Set);
        await SwitchAsync();

        await Project.KubectlAsync("delete", "statefulset", "-l", Chart.Replication.Servers, "--cascade=foreground");
        await Helm.ForceAsync("--wait");
        await Old.WorkAsync();

        (await Project.RunAsync("status")).ExitedWith(1, "shop-redis-master");
        var refusal = (await Project.UpAsync()).Failed("RI8016");
        await Old.WorkAsync();

        var codes = Regex.Matches(refusal.Output, "change-[0-9a-f]{8}").Select(code => code.Value).Distinct();
        Write($"{Set}; allowDataLoss: {string.Join(',', codes)}");
        (await UpAsync()).Says("RI8018");
        await Old.AreStoppedAsync();
        await AliasesLeadToUsAsync();
        await HasAllKeysAsync();
        (await Project.RunAsync("takeover finish", "orders", "--yes")).Refused("--accept-data-loss");
    }

    /// <summary>Replaces the project with what <c>inspect</c> writes, and lets this machine connect.</summary>
    private async Task WriteProposedProjectAsync()
    {
        var folder = Path.Combine(Project.Folder, "proposed");
        await InspectAsync("--out", folder, "--stack", CliProject.Stack, "--context", Lab.Context);
        foreach (var file in Directory.GetFiles(folder))
            File.Move(file, Path.Combine(Project.Folder, Path.GetFileName(file)), overwrite: true);
        Output.WriteLine(await File.ReadAllTextAsync(Project.StackFile));
        EditStackFile("topology: sentinel", "topology: sentinel\n      clients: [ { cidr: 10.250.0.0/24 } ]");
        EditStackFile("takeOver:", $"takeOver:\n        {LongPause}");
    }
}
