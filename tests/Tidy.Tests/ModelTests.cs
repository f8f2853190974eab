using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Health;

namespace Tidy.Tests;

/// <summary>
/// Model and Contract are pure: they use RedisInfra.Redis, but no socket, file, clock, randomness or process.
/// </summary>
public class ModelTests
{
    private static readonly string[] s_pureAssemblies =
    [
        "System.Collections", "System.Collections.Immutable", "System.Linq", "System.Memory", "System.Numerics",
        "System.ObjectModel", "System.Runtime", "System.Runtime.Numerics", "System.Text.Encodings.Web",
        "System.Text.Json", "System.Text.RegularExpressions", "System.Runtime.Extensions",
        "System.Security.Cryptography", "RedisInfra.Redis", "RedisInfra.Contract",
    ];

    private static readonly string[] s_impureNamespaces =
        ["RedisInfra.Redis.Resp.", "RedisInfra.Redis.Copying.", "RedisInfra.Redis.Waiting."];

    private static readonly string[] s_impureTypes =
    [
        "System.TimeProvider", "System.Random", "System.IO.File", "System.IO.Directory",
        "System.Diagnostics.Stopwatch", "System.Threading.Thread", "System.Threading.Tasks.Task",
        "System.Security.Cryptography.RandomNumberGenerator",
    ];

    private static readonly string[] s_impureMembers =
    [
        "DateTime.get_Now", "DateTime.get_UtcNow", "DateTimeOffset.get_Now", "DateTimeOffset.get_UtcNow",
            "Guid.NewGuid",
        "Environment.GetEnvironmentVariable", "Environment.get_TickCount", "Environment.get_TickCount64",
        "Environment.get_MachineName", "Environment.get_UserName",
    ];

    public static TheoryData<Type> TypeOfEachAssembly => [typeof(SharedErrors), typeof(DeploymentHealth)];

    [Theory]
    [MemberData(nameof(TypeOfEachAssembly))]
    public void Model_Always_ReferencesPureFrameworkAssembliesOnly(Type sample) =>
        Findings.None(sample.Assembly.GetReferencedAssemblies()
            .Select(a => a.Name).Except(s_pureAssemblies));

    [Theory]
    [MemberData(nameof(TypeOfEachAssembly))]
    public void Model_Always_CallsNothingImpure(Type sample)
    {
        using var file = new PEReader(File.OpenRead(sample.Assembly.Location));
        var metadata = file.GetMetadataReader();
        var types = metadata.TypeReferences.Select(metadata.GetTypeReference)
            .Select(t => $"{metadata.GetString(t.Namespace)}.{metadata.GetString(t.Name)}");
        var members = metadata.MemberReferences.Select(metadata.GetMemberReference)
            .Where(m => m.Parent.Kind == HandleKind.TypeReference)
            .Select(m => $"{TypeName(m)}.{metadata.GetString(m.Name)}");
        Findings.None(types.Intersect(s_impureTypes).Concat(members.Intersect(s_impureMembers)));
        Findings.None(types.Where(type => s_impureNamespaces.Any(type.StartsWith)));

        string TypeName(MemberReference m) =>
            metadata.GetString(metadata.GetTypeReference((TypeReferenceHandle)m.Parent).Name);
    }

    [Fact]
    public void RedisProject_Always_StandsAlone()
    {
        var project = SourceTree.Files.Single(f => f.Path == "infra/RedisInfra.Redis/RedisInfra.Redis.csproj");
        Assert.DoesNotContain("Reference Include", project.Text);
        Assert.DoesNotContain("UsesPulumi", project.Text);
    }
}
