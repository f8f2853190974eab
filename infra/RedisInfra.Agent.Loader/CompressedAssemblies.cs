using System.IO.Compression;
using System.Reflection;
using System.Runtime.Loader;

namespace RedisInfra.Agent.Loader;

/// <summary>The agent's assemblies, as files with the name NAME.dll.br in the folder of this program.</summary>
internal static class CompressedAssemblies
{
    /// <summary>Writes the compressed copy of an assembly to the folder of this program.</summary>
    public static void Compress(string assembly)
    {
        var path = PathFor(Path.GetFileNameWithoutExtension(assembly));
        var unfinished = $"{path}.tmp";
        // The highest quality, 11, takes twice as long for 4 % fewer bytes.
        var options = new BrotliCompressionOptions { Quality = 10 };
        using (var source = File.OpenRead(assembly))
        using (var target = new BrotliStream(File.Create(unfinished), options))
            source.CopyTo(target);

        // An interrupted build must not leave half a file that looks up to date.
        File.Move(unfinished, path, overwrite: true);
    }

    /// <summary>Loads an assembly into memory, because the container may have no folder that it can write to.</summary>
    /// <returns>Null if the agent has no such assembly.</returns>
    public static Assembly? Load(AssemblyLoadContext context, AssemblyName name)
    {
        var path = PathFor(name.Name);
        if (!File.Exists(path))
            return null;

        using var source = new BrotliStream(File.OpenRead(path), CompressionMode.Decompress);
        using var content = new MemoryStream();
        source.CopyTo(content);
        content.Position = 0;
        return context.LoadFromStream(content);
    }

    private static string PathFor(string? name) => Path.Combine(AppContext.BaseDirectory, $"{name}.dll.br");
}
