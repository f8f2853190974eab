namespace Kubernetes.Tests.Scaling;

/// <summary>A preview and an update in two commands, which only share the state and the file of the plan.</summary>
public sealed class SavedPlanTests : ProjectFixture
{
    private LiveCluster Cluster => field ??= new LiveCluster(Project);

    [LabFact]
    public async Task Up_WithASavedPlan_RunsItOnceAndOnlyForItsDeclaration()
    {
        var plan = Path.Combine(Project.Folder, "plan.json");
        Project.Write("balance: bytes", replicas: 0);
        (await Project.UpAsync()).Succeeded();
        Project.Write("balance: bytes", shards: "4", replicas: 0);
        (await Project.RunAsync("preview", "--save-plan", plan)).Succeeded().Says("4,096 slots");

        Project.Write("balance: bytes", shards: "5", replicas: 0);
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Refused("RI3312", "configuration");
        Project.Write("balance: bytes", shards: "4", replicas: 0);
        await KillWhenSlotsHaveMovedAsync(plan);
        var status = await Project.RunAsync("status");
        status.Says("RI4909");
        Assert.DoesNotMatch("isn't declared|no member owns", status.Output);

        (await Project.RunAsync("up", "--yes", "--plan", plan)).Succeeded();
        await Cluster.IsEvenAsync(shards: 4, members: 4);
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Refused("RI3312", "carried out already");
    }

    private async Task KillWhenSlotsHaveMovedAsync(string plan)
    {
        var source = (await Cluster.AddressesAsync())["orders-0-0"];
        await using var run = Project.Start("up", "--yes", "--plan", plan);
        await run.WaitForAsync("orders-topology updating", Poll.Healing);
        await Cluster.KillWhenSlotsLeaveAsync(run, source, ownedSlots: 5461);
    }
}
