namespace Kubernetes.Tests.Scaling;

/// <summary>A preview and an update in two commands, which only share the state and the file of the plan.</summary>
public sealed class SavedPlanTests : ProjectFixture
{
    [LabFact]
    public async Task Up_WithASavedPlan_RunsItOnceAndOnlyForItsDeclaration()
    {
        var plan = Path.Combine(Project.Folder, "plan.json");
        Project.Write("balance: bytes", replicas: 0);
        (await Project.UpAsync()).Succeeded();
        Project.Write("balance: bytes", shards: "4", replicas: 0);
        (await Project.RunAsync("preview", "--save-plan", plan)).Succeeded().Says("4,096 slots");

        Project.Write("balance: bytes", shards: "5", replicas: 0);
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Refused("RI3313", "configuration");
        Project.Write("balance: bytes", shards: "4", replicas: 0);
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Succeeded().Says("4,096 slots");
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Refused("RI3313", "carried out already");
    }
}
