using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>
/// The folders of a project, which are its namespaces, don't use each other in circles. The components have a rule of
/// their own.
/// </summary>
[Trait("Category", "Default")]
public class NamespaceTests
{
    // As the SDK does with ImplicitUsings.
    private const string GlobalUsings = """
        global using System; global using System.Collections.Generic; global using System.IO;
        global using System.Linq; global using System.Threading; global using System.Threading.Tasks;
        """;

    // Other projects needn't be here: what is unknown isn't of this project.
    private static readonly MetadataReference[] s_framework =
        [.. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).StartsWith("System.", StringComparison.Ordinal))
            .Select(path => MetadataReference.CreateFromFile(path))];

    [Theory]
    [InlineData("infra/RedisInfra.Model")]
    [InlineData("infra/RedisInfra.Admin")]
    [InlineData("infra/RedisInfra.Provider")]
    public void Namespaces_Always_HaveNoCycle(string project)
    {
        var uses = Uses(project).DistinctBy(use => (use.User, use.Used)).ToList();
        for (var before = 0; before != uses.Count;)
        {
            before = uses.Count;
            // Who uses nothing, or isn't used, is in no cycle.
            var users = uses.Select(use => use.User).ToHashSet();
            var used = uses.Select(use => use.Used).ToHashSet();
            uses.RemoveAll(use => !users.Contains(use.Used) || !used.Contains(use.User));
        }

        Findings.None(uses.Select(use => $"{use.User} uses {use.Used}: {use.Where}"));
    }

    /// <summary>
    /// The feature folders of the components need each other: the arguments of a server include those of its backups,
    /// and a backup starts a server. But no feature may know a topology, so a topology can change without the others.
    /// </summary>
    [Fact]
    public void TopologyFolders_OfComponents_AreUsedByNoOtherFolder()
    {
        string[] topologies = ["Cluster", "Sentinel", "Standalone", "Twemproxy", "Zookeeper"];
        var forbidden = Uses("components/RedisInfra.Components")
            .Where(use => topologies.Contains(Path.GetFileName(use.Used)))
            .Where(use => !IsShardWithReplicas(use.User, use.Used));

        Findings.None(forbidden.Select(use => $"{use.User} uses {use.Used}: {use.Where}"));

        // A shard with replicas is a Sentinel set.
        static bool IsShardWithReplicas(string user, string used) =>
            Path.GetFileName(user) == "Twemproxy" && Path.GetFileName(used) == "Sentinel";
    }

    private static IEnumerable<(string User, string Used, string Where)> Uses(string project)
    {
        var files = SourceTree.Files.In(project).Where(f => f.Path.EndsWith(".cs", StringComparison.Ordinal)).ToList();
        var compilation = CSharpCompilation.Create(
            project, [CSharpSyntaxTree.ParseText(GlobalUsings), .. files.Select(f => f.Syntax.SyntaxTree)],
            s_framework);
        var folders = files.ToDictionary(f => f.Syntax.SyntaxTree, f => Path.GetDirectoryName(f.Path)!);
        return
            from file in files
            let folder = folders[file.Syntax.SyntaxTree]
            let model = compilation.GetSemanticModel(file.Syntax.SyntaxTree)
            from name in file.Syntax.DescendantNodes().OfType<SimpleNameSyntax>()
            let symbol = model.GetSymbolInfo(name).Symbol
            let type = symbol as INamedTypeSymbol ?? symbol?.ContainingType
            where SymbolEqualityComparer.Default.Equals(type?.ContainingAssembly, compilation.Assembly)
            let used = folders[type.DeclaringSyntaxReferences[0].SyntaxTree]
            where used != folder
            select (folder, used, file.At(name, type.Name));
    }
}
