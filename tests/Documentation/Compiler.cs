using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace RedisInfra.Tests;

/// <summary>Compiles C# against the assemblies that the running tests have.</summary>
internal static class Compiler
{
    private static readonly MetadataReference[] s_references =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Select(file => MetadataReference.CreateFromFile(file)),
    ];

    /// <summary>Its name is one to which no assembly shows its internals.</summary>
    public static CSharpCompilation Create(OutputKind kind, params string[] sources) => CSharpCompilation.Create(
        "Documentation",
        sources.Select(source => CSharpSyntaxTree.ParseText(source)),
        s_references,
        new CSharpCompilationOptions(kind, nullableContextOptions: NullableContextOptions.Enable));
}
