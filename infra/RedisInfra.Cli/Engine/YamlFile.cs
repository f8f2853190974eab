using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Engine;

/// <summary>Pulumi.yaml or a stack file. A file that doesn't exist is empty.</summary>
internal sealed record YamlFile(string Path, YamlMappingNode Root)
{
    /// <exception cref="DiagnosticException">RI1003: it isn't valid YAML.</exception>
    public static YamlFile Read(string path)
    {
        var stream = new YamlStream();
        try
        {
            stream.Load(new StringReader(File.Exists(path) ? File.ReadAllText(path) : ""));
        }
        catch (Exception invalid) when (invalid is YamlException or InvalidOperationException)
        {
            // The parser's message may quote a password.
            var location = invalid is YamlException yaml ? $"{path}, line {yaml.Start.Line}" : path;
            throw new DiagnosticException(StackFileErrors.InvalidYaml.At(location));
        }

        return new(path, stream.Documents is [{ RootNode: YamlMappingNode root }, ..] ? root : []);
    }

    /// <summary>A value in nested maps; null if there is none.</summary>
    public YamlNode? At(params string[] keys)
    {
        YamlNode? node = Root;
        foreach (var key in keys)
        {
            if (node is not YamlMappingNode map || !map.Children.TryGetValue(key, out node))
                return null;
        }

        return node;
    }

    /// <summary>A string in nested maps; null if there is none.</summary>
    public string? Text(params string[] keys) =>
        At(keys) is YamlScalarNode { Value: { Length: > 0 } text } ? text : null;

    /// <summary>Writes a copy with other values into a folder, and returns its path.</summary>
    public string CopyTo(string folder, params (string Key, YamlNode Value)[] changes)
    {
        var copy = new YamlMappingNode(Root.Children);
        foreach (var (key, value) in changes)
            copy.Children[key] = value;
        var path = System.IO.Path.Combine(folder, System.IO.Path.GetFileName(Path));
        using var writer = File.CreateText(path);
        new YamlStream(new YamlDocument(copy)).Save(writer, assignAnchors: false);
        return path;
    }
}
