using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text;
using RedisInfra.Model.Agents;

namespace RedisInfra.Provider.Agents;

/// <summary>The agent that this provider carries.</summary>
internal static class AgentProgram
{
    /// <summary>Its <see cref="AgentStatus.Build"/>.</summary>
    public static string Build { get; } = BuildOf(Read(PodLayout.AgentProgram));

    /// <summary>The files of <see cref="PodLayout.AgentFolder"/> by name.</summary>
    public static IReadOnlyDictionary<string, byte[]> Files { get; } = new Dictionary<string, byte[]>(
        from name in typeof(AgentProgram).Assembly.GetManifestResourceNames()
        where !name.EndsWith(".xml", StringComparison.Ordinal) // The documentation of the components.
        select KeyValuePair.Create(name, Read(name)))
    {
        [PodLayout.AgentBuild] = Encoding.ASCII.GetBytes(Build),
    };

    private static byte[] Read(string name)
    {
        using var file = typeof(AgentProgram).Assembly.GetManifestResourceStream(name)!;
        var content = new byte[file.Length];
        file.ReadExactly(content);
        return content;
    }

    private static string BuildOf(byte[] program)
    {
        using var file = new PEReader(new MemoryStream(program));
        var metadata = file.GetMetadataReader();
        return $"{metadata.GetGuid(metadata.GetModuleDefinition().Mvid):N}";
    }
}
