namespace Lab.Tests.Storage;

/// <summary>A test pod finds a wrong NFS export before anything else is created.</summary>
public sealed class NfsMistakeTests : ProjectFixture
{
    [LabFact]
    public async Task Up_WrongExports_LeavesNothing_AndNeitherDoesDestroyAfterAKill()
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_101_101;
        await Project.EnforceRestrictedPodSecurityAsync();
        Project.WriteDeployments(("missing", ServerIn("/missing")), ("locked", ServerIn("")));

        (await Project.UpAsync()).Failed("RI2622 ", "has no such export", "RI2611 ", "user 999 cannot write");
        Assert.Empty(await Project.ObjectsAsync());
        Assert.Empty(await Project.NfsVolumesAsync());

        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(async () => (await Project.ListAsync("Pod")).Count > 0, Poll.Healing, () => run.Text);
            await run.KillAllAsync();
        }

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        await Project.WaitUntilOnlyAsync();
        Assert.Empty(await Project.NfsVolumesAsync());
    }

    private string ServerIn(string folder) => $$"""
        topology: standalone
        storage: { nfs: { server: 10.250.0.2, path: /export/{{Project.Namespace}}{{folder}}, size: 100Mi } }
        {{SmallDeployment.Small}}
        """;
}
