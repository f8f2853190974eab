using RedisInfra.Tests;

namespace Tidy.Tests;

/// <summary>Scripts are readable by their interpreter, have no known mistakes, and may be run.</summary>
public class ScriptTests
{
    private static IEnumerable<SourceFile> Scripts => SourceTree.Files.Where(f => f.IsScript);

    [Fact]
    public async Task Script_Always_Parses()
    {
        foreach (var script in Scripts)
            await Tool.PassesAsync("bash", "-n", script.FullPath);
    }

    /// <summary>With the settings of .shellcheckrc.</summary>
    [ProgramFact("shellcheck")]
    [Trait("Category", "Default")]
    public Task Script_Always_PassesShellCheck() => Tool.PassesAsync(
        "shellcheck",
        ["--severity=warning", "--format=gcc", .. Scripts.Where(s => !s.IsGenerated).Select(s => s.FullPath)]);

    [Fact]
    public void Script_Always_IsExecutable() =>
        Findings.None(Scripts
            .Where(s => !s.IsGenerated && s.Text.StartsWith("#!", StringComparison.Ordinal))
            .Where(s => !IsExecutable(s.FullPath))
            .Select(s => s.Path));

    private static bool IsExecutable(string path) =>
        OperatingSystem.IsWindows() || File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute);
}
