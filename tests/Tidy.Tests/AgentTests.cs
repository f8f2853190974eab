using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>Supervisors reach the outside only through their Pod, so that simulations can run them.</summary>
public class AgentTests
{
    private const string Agent = "infra/RedisInfra.Agent";

    private static readonly string[] s_outside =
    [
        "File", "FileInfo", "FileStream", "Directory", "DirectoryInfo", "Environment", "Socket", "Dns", "Console",
        "TimeProvider", "CurrentPod", "SystemCalls",
    ];

    /// <summary>The commands of backup Jobs have no supervisor.</summary>
    private static IEnumerable<SourceFile> Supervisors => SourceTree.CSharp.In(Agent)
        .Except(SourceTree.CSharp.In($"{Agent}/Adapters", $"{Agent}/Backups"))
        .Where(file => file.Path != $"{Agent}/Program.cs");

    [Fact]
    public void Supervisor_Always_UsesOnlyItsPod() => Findings.None(
        from file in Supervisors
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
