using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Tidy.Tests;

/// <summary>
/// Commands that take slots or epochs away from a node, or guess which of two copies is right, are never sent to a
/// cluster that may hold data: docs/adr/0037-moving-slots.md.
/// </summary>
public class ClusterCommandTests
{
    private static readonly string[] s_never =
        ["DELSLOTS", "FLUSHSLOTS", "BUMPEPOCH", "--cluster fix", "TAKEOVER"];

    [Fact]
    public void Source_Always_SendsNothingThatGuesses() => Findings.None(
        from file in SourceTree.CSharp.In("infra", "components", "stacks", "tests/Bench")
        from token in file.Syntax.DescendantTokens()
        where token.IsKind(SyntaxKind.StringLiteralToken) || token.IsKind(SyntaxKind.InterpolatedStringTextToken)
        from command in s_never
        where token.ValueText.Contains(command, StringComparison.Ordinal)
        // Only on behalf of a master whose agent keeps it from starting: docs/adr/0012-members-are-recalled.md.
        where (file.Path, command) is not ("infra/RedisInfra.Agent/Cluster/PromotionCommand.cs", "TAKEOVER")
        // Only after a person has confirmed that the lost machines are off: docs/runbooks/dead-node.md.
        where (file.Path, command)
            is not ("infra/RedisInfra.Admin/Placement/LostMasterPromoter.cs", "TAKEOVER" or "BUMPEPOCH")
        // Only to a cluster whose keys and clients have been taken over: docs/how-to/take-over.md.
        where (file.Path, command) is not ("infra/RedisInfra.Admin/Takeover/OldServers.cs", "DELSLOTS")
        select file.At(token.Parent!, command));
}
