using YamlDotNet.RepresentationModel;

namespace Lab.Tests.Harness;

/// <summary>
/// The content of a stack file. A path such as "orders.resources.memory" begins below <c>redis-infra:redis</c>.
/// </summary>
internal sealed record StackText(string Text)
{
    /// <summary>The value of a setting, "" for a group or a list, and null if the file doesn't have it.</summary>
    public string? Find(string path)
    {
        var node = DeploymentsIn(Parse(Text));
        foreach (var name in path.Split('.'))
        {
            if (node is not YamlMappingNode group || !group.Children.TryGetValue(name, out node))
                return null;
        }

        return (node as YamlScalarNode)?.Value ?? "";
    }

    /// <summary>Changes one setting, and keeps all others.</summary>
    /// <param name="path">Just a name stands for a whole deployment.</param>
    /// <param name="yaml">The new value; null removes the setting.</param>
    public StackText With(string path, string? yaml)
    {
        var file = Parse(Text);
        var names = path.Split('.');
        var parent = (YamlMappingNode)DeploymentsIn(file);
        foreach (var name in names[..^1])
        {
            parent.Children.TryAdd(name, new YamlMappingNode());
            parent = (YamlMappingNode)parent[name];
        }

        if (yaml is null)
            parent.Children.Remove(names[^1]);
        else
            parent.Children[names[^1]] = Parse(yaml);

        using var writer = new StringWriter();
        new YamlStream(new YamlDocument(file)).Save(writer, assignAnchors: false);
        // A stack file that people write has no marker for the end of the document.
        return new($"{writer}".Replace("\n...\n", "\n"));
    }

    private static YamlNode DeploymentsIn(YamlNode file) => file["config"]["redis-infra:redis"];

    private static YamlNode Parse(string text)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(text));
        return stream.Documents[0].RootNode;
    }
}
