using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>The last word of a class's name says what it may do: docs/architecture.md, "Roles".</summary>
public partial class RoleTests
{
    private static IEnumerable<SourceFile> Product =>
        SourceTree.CSharp.In("components", "infra", "stacks").Except(SourceTree.CSharp.In("infra/stand-ins"));

    private static IEnumerable<(SourceFile File, TypeDeclarationSyntax Type, string Name)> Types =>
        from file in Product
        from type in file.Syntax.DescendantNodes().OfType<TypeDeclarationSyntax>()
        select (file, type, type.Identifier.Text);

    [Fact]
    public void FileName_InTheProduct_IsUsedOnce() => Findings.None(
        from file in Product
        group file.Path by Path.GetFileName(file.Path) into twins
        where twins.Key != "Program.cs" && twins.Count() > 1
        select string.Join(", ", twins));

    [Fact]
    public void TypeName_Always_UsesNoOtherWordForARole() => Findings.None(
        from declared in Types
        where OtherWordForARole.IsMatch(declared.Name)
        select declared.File.At(declared.Type, $"{declared.Name} should end in Rules, Check, Watcher or Guard"));

    [Fact]
    public void Rules_Always_WaitForNothing() => Findings.None(
        from declared in Types
        where declared.Name.EndsWith("Rules", StringComparison.Ordinal) && UsesTasks(declared.Type)
        select declared.File.At(declared.Type, $"{declared.Name} must be pure, or have another role"));

    [Fact]
    public void PureCode_Always_IsNoCheckWatcherOrGuard() => Findings.None(
        from declared in Types
        where declared.File.Path.Split('/').Any(IsPureFolder) && RoleWithIo.IsMatch(declared.Name)
        select declared.File.At(declared.Type, $"{declared.Name} does no I/O, so its name should end in Rules"));

    [GeneratedRegex("(Checks|Checker|Monitor|Review|Reviewer|Validation|Validator|Verifier|Watch|Watchdog)$")]
    private static partial Regex OtherWordForARole { get; }

    [GeneratedRegex("(Check|Watcher|Guard)$")]
    private static partial Regex RoleWithIo { get; }

    private static bool IsPureFolder(string name) => name is "RedisInfra.Model" or "RedisInfra.Contract" or "Planning";

    private static bool UsesTasks(TypeDeclarationSyntax type) =>
        type.DescendantNodes().OfType<SimpleNameSyntax>().Any(name => name.Identifier.Text is "Task" or "ValueTask");
}
