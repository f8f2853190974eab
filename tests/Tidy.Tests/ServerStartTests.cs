using System.Text.RegularExpressions;

namespace Tidy.Tests;

/// <summary>Tests and benchmarks start servers with ServerBuild, which knows what each version needs.</summary>
public partial class ServerStartTests
{
    [Fact]
    public void Server_OfATestOrBenchmark_IsStartedByServerBuild() => Findings.None(
        from file in SourceTree.CSharp.In("tests/Bench", "tests/Redis.Tests", "tests/Shared")
        where file.Path is not "tests/Bench/ServerBuild.cs"
        // The agent of such a pod must configure its server without any help.
        where file.Path is not "tests/Redis.Tests/Harness/LocalPod.cs"
        from match in ServerProgram().Matches(file.Text)
        select $"{file.Path}: {match.Value}: use ServerBuild.Server");

    [GeneratedRegex("""\bServerProgram\b|(new|Start\w*|Run\w*|Launch|Path\w*)\(\s*\$?"(redis|valkey)-server""")]
    private static partial Regex ServerProgram();
}
