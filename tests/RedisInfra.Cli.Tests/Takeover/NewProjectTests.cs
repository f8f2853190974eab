using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Cli.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Takeover;

public sealed class NewProjectTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Write_NewFolder_GivesAProjectWithOneStack()
    {
        var folder = Path.Combine(_folder.FullName, "orders");

        new NewProject(folder, "prod").Write("orders", "config: {}");

        Assert.True(new Project(folder).RunsOwnProgram);
        Assert.Equal(["prod"], new Project(folder).Stacks);
    }

    [Fact]
    public void Write_StackFileExists_LeavesItAlone()
    {
        var project = new NewProject(_folder.FullName, "prod");
        File.WriteAllText(project.StackFile, "mine");
        var findings = new Findings();

        project.Check(findings);

        Assert.Throws<DiagnosticException>(findings.ThrowIfAny);
        Assert.Throws<IOException>(() => project.Write("orders", "config: {}"));
        Assert.Equal("mine", File.ReadAllText(project.StackFile));
    }
}
