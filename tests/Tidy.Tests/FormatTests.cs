namespace Tidy.Tests;

/// <summary>
/// All code has the style of .editorconfig. The compiler checks names, braces and usings; this checks the layout, which
/// <c>dotnet format whitespace --folder</c> corrects.
/// </summary>
[Trait("Category", "Default")]
public class FormatTests
{
    [Fact]
    public Task Code_Always_IsFormatted() => Tool.PassesAsync(
        Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", "format", "whitespace", SourceTree.Root,
        "--folder", "--verify-no-changes", "--exclude", "**/Generated");
}
