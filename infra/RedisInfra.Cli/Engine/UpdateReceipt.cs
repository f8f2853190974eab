using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// Remembers on this machine which state the last complete update has left, and for which declaration. If neither has
/// changed and the preview shows no changes, the update can be skipped: it would only repeat the preview's checks.
/// </summary>
/// <remarks>
/// The preview alone isn't enough to skip the update. It reports no change if only <c>protect</c>, a dependency or an
/// output of the stack has changed, but the update must still write such a change into the state.
/// </remarks>
internal sealed class UpdateReceipt
{
    private readonly Stack _stack;
    private readonly string _file;
    private readonly string _declaration;

    private UpdateReceipt(Stack stack, string cache)
    {
        _stack = stack;
        _file = Path.Combine(cache, stack.Key);
        _declaration = ReadDeclaration();
    }

    /// <summary>The receipt of a stack; null if its files don't determine what the program declares.</summary>
    /// <param name="cache">The folder for the receipts of all stacks.</param>
    public static UpdateReceipt? Find(Stack stack, string cache)
    {
        var stackFile = stack.Project.FileOf(stack.Name);
        if (!stack.Project.RunsOwnProgram || !File.Exists(stackFile))
            return null;
        var importsSettings = YamlFile.Read(stackFile).At("environment") is not null;
        return importsSettings ? null : new(stack, cache);
    }

    /// <summary>Whether the last complete update with this declaration has left this state.</summary>
    public bool Matches(JsonNode state) => File.Exists(_file) && File.ReadAllText(_file) == Digest(state);

    /// <summary>Records the state after a complete update.</summary>
    public void Save(JsonNode state)
    {
        // A file was edited during the command, so it isn't known which version the update has read.
        if (ReadDeclaration() != _declaration)
            return;
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_file)!);
            File.WriteAllText(_file, Digest(state));
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            // The update has succeeded. Without the receipt, the next update only takes longer.
        }
    }

    private string ReadDeclaration()
    {
        string[] files = [_stack.Project.File.Path, _stack.Project.FileOf(_stack.Name)];
        var programs = new DirectoryInfo(AppContext.BaseDirectory).EnumerateFiles("*.dll")
            .Select(assembly => $"{assembly.FullName} {assembly.Length} {assembly.LastWriteTimeUtc:O}")
            .Order(StringComparer.Ordinal);
        return string.Join('\0', files.Where(File.Exists).Select(File.ReadAllText).Concat(programs));
    }

    private string Digest(JsonNode state) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{_declaration}\0{state.ToJsonString()}")));
}
