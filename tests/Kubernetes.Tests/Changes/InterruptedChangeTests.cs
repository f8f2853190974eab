namespace Kubernetes.Tests.Changes;

/// <summary>One <c>up</c> with the earlier stack file rolls back a change that was stopped with Ctrl-C.</summary>
public sealed class InterruptedChangeTests(InterruptedChangeTests.Deployed deployed)
    : IClassFixture<InterruptedChangeTests.Deployed>
{
    private CliProject Project => deployed.Project;

    [LabTheory]
    [InlineData("PodFiles orders-config updating")]
    [InlineData("PodFiles orders-config updated")]
    [InlineData("StatefulSet orders-shard-0 updating")]
    public async Task Up_OldFileAfterCtrlC_IsAsBefore(string moment)
    {
        var before = await Project.ObjectsAsync();

        Project.Write("nodeTimeout: 5s", replicas: 0);
        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await run.WaitForAsync(moment, Poll.Healing);
            await run.InterruptAsync();
            (await run.EndAsync(Poll.Healing)).Failed(moment);
        }

        Project.Write(replicas: 0);
        (await Project.RunAsync("up", "--yes")).Succeeded();

        Assert.Empty(before.Keys.Except((await Project.ObjectsAsync()).Keys));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        // A new pod only starts if the files that it mounts still exist.
        await Project.ReplacePodsAsync("orders-0-0");
    }

    public sealed class Deployed : ProjectFixture
    {
        protected override async Task SetUpAsync()
        {
            Project.Write(replicas: 0);
            (await Project.UpAsync()).Succeeded();
        }
    }
}
