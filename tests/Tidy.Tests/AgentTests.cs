using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>
/// Planners are pure, and supervisors reach the outside only through their Pod, so that simulations can run them.
/// </summary>
public class AgentTests
{
    private const string Agent = "infra/RedisInfra.Agent";

    private static readonly string[] s_outside =
    [
        "File", "FileInfo", "FileStream", "Directory", "DirectoryInfo", "Environment", "Socket", "Dns", "Console",
        "TimeProvider", "CurrentPod", "SystemCalls",
    ];

    private static readonly string[] s_impure =
    [
        "Task", "ValueTask", "Thread", "Stopwatch", "Random", "RandomNumberGenerator", "NewGuid", "UtcNow",
        "JobPod", "IFiles", "INetwork", "IProcesses", "IDecisionLog",
    ];

    /// <summary>The commands of backup Jobs have no supervisor.</summary>
    private static IEnumerable<SourceFile> Supervisors => SourceTree.CSharp.In(Agent)
        .Except(SourceTree.CSharp.In($"{Agent}/Adapters", $"{Agent}/Backups"))
        .Where(file => file.Path != $"{Agent}/Program.cs");

    private static IEnumerable<SourceFile> Planners =>
        SourceTree.CSharp.In(Agent).Where(file => file.Path.Contains("/Planning/", StringComparison.Ordinal));

    /// <summary>Every change of a project that the agent references restarts the pods of all users.</summary>
    [Theory]
    [InlineData("RedisInfra.Agent.Loader", "RedisInfra.Agent")]
    [InlineData("RedisInfra.Agent", "RedisInfra.Contract")]
    [InlineData("RedisInfra.Contract", "RedisInfra.Redis")]
    public void ProjectInPods_Always_HasOneReference(string name, string reference)
    {
        var project = SourceTree.Files.Single(file => file.Path == $"infra/{name}/{name}.csproj");
        var included = Regex.Matches(project.Text, "(Reference|Compile|UsesPulumi) Include=\"(?<path>[^\"]+)")
            .Select(match => Path.GetFileNameWithoutExtension(match.Groups["path"].Value));

        Assert.Equal([reference], included);
        Assert.Contains("RunsInPods.props", project.Text);
    }

    [Fact]
    public void Planner_Always_IsPure() => Findings.None(
        from file in Planners
        from name in file.Syntax.DescendantNodes().OfType<SimpleNameSyntax>()
        where s_impure.Contains(name.Identifier.Text)
        select file.At(name, name.Identifier.Text));

    [Fact]
    public void Supervisor_Always_UsesOnlyItsPod() => Findings.None(
        from file in Supervisors.Union(Planners)
        from node in file.Syntax.DescendantNodes()
        let type = node switch
        {
            MemberAccessExpressionSyntax access => access.Expression.ToString(),
            ObjectCreationExpressionSyntax creation => creation.Type.ToString(),
            _ => "",
        }
        where s_outside.Contains(type)
        select file.At(node, type));
}
