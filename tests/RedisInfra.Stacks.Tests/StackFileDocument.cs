using System.Reflection;
using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Stacks.Tests;

/// <summary>The tables of docs/reference/stack-file.md, made of the documentation of the arguments.</summary>
internal sealed partial class StackFileDocument
{
    private static readonly Dictionary<Type, string> s_types = new()
    {
        [typeof(string)] = "string",
        [typeof(Input<string>)] = "string",
        [typeof(bool)] = "true or false",
        [typeof(int)] = "whole number",
        [typeof(TimeSpan)] = "duration",
        [typeof(InputMap<string>)] = "map of strings",
        [typeof(InputList<string>)] = "list of strings",
        [typeof(List<string>)] = "list of strings",
        [typeof(List<int>)] = "list of whole numbers",
        [typeof(Dictionary<int, int>)] = "map of whole numbers",
    };

    private static readonly Dictionary<ChangeKind, string> s_changes = new()
    {
        [ChangeKind.Nothing] = "no direct effect",
        [ChangeKind.Live] = "applies live",
        [ChangeKind.Restart] = "restarts pods",
        [ChangeKind.MovesData] = "moves data",
        [ChangeKind.LosesData] = "checked for data loss",
        [ChangeKind.Refused] = "restricted as described",
    };

    private readonly ArgumentDocs _docs =
        new(File.OpenRead(Path.ChangeExtension(typeof(RedisClusterArgs).Assembly.Location, ".xml")));

    private readonly List<(string Row, string Topology)> _deploymentKeys = [];
    private readonly List<(Type Type, string Title, PropertyInfo Argument)> _groups = [];
    private readonly List<string> _choices = [];

    /// <summary>The tables, as Markdown.</summary>
    public string Text()
    {
        foreach (var topology in Topology.All)
        {
            foreach (var argument in Keys.ArgumentsOf(topology.Args().GetType()))
                _deploymentKeys.Add((Row(argument, topology.Word), topology.Word));
        }
        // Groups are found while others are written.
        var groups = new List<string>();
        for (var i = 0; i < _groups.Count; i++)
        {
            var rows = Keys.ArgumentsOf(_groups[i].Type).Select(argument => (Key: Keys.NameOf(argument), argument))
                .Where(row => !row.Key.StartsWith('/')).Select(row => Row(row.argument, _groups[i].Title));
            groups.Add(Table($"## {_groups[i].Title}", "key | meaning | value | default | when changed", rows));
        }

        var keys = _deploymentKeys.GroupBy(key => key.Row, key => key.Topology)
            .OrderBy(row => row.Key.Split('`')[1], StringComparer.Ordinal)
            .Select(row => $"{row.Key} {(row.Count() == Topology.All.Count ? "all" : string.Join(", ", row))} |");
        return string.Join(
            '\n',
            [
                Table("## A deployment", "key | meaning | value | default | when changed | topologies", keys),
                .. groups,
                Table("## Choices", "key | value | meaning", _choices),
            ]);
    }

    private static string Table(string title, string columns, IEnumerable<string> rows) =>
        $"{title}\n\n| {columns} |\n|{string.Concat(columns.Where(c => c == '|').Select(_ => "---|"))}---|\n"
        + string.Concat(rows.Select(row => row + "\n"));

    private string Row(PropertyInfo argument, string owner)
    {
        var key = Keys.NameOf(argument).TrimStart('/');
        var type = TypeOf(argument, key, owner);
        var (range, initial) = ValueOf(argument);
        if (Keys.IsNeeded(argument))
            initial = "must be set";
        if (range.Length > 0)
            type += $": {range}";
        return $"| `{key}` | {Documentation(argument, "summary")} | {type} | {initial} | {ChangeOf(argument)} |";
    }

    /// <summary>Keys that declare nothing have what their list or group declares; groups have that of their keys.
    /// </summary>
    private string ChangeOf(PropertyInfo argument)
    {
        if (KindsOf(argument) is not { } kinds)
        {
            return _groups.Exists(group => group.Type == argument.PropertyType)
                ? "depends on the nested key"
                : throw new InvalidOperationException($"{argument.Name} has no [OnChange]");
        }

        return string.Join(", ", s_changes.Where(word => kinds.HasFlag(word.Key)).Select(word => word.Value));
    }

    private ChangeKind? KindsOf(PropertyInfo argument) => argument.GetCustomAttribute<OnChangeAttribute>()?.Kinds
        ?? (_groups.Find(group => group.Type == argument.DeclaringType).Argument is { } owner
            && !argument.PropertyType.IsSubclassOf(typeof(ResourceArgs)) ? KindsOf(owner) : null);

    /// <summary>"10 to 90; 75 unless set, 65 with a file. More." has the range "10 to 90. More" and the default "75, 65
    /// with a file".</summary>
    private (string Range, string Default) ValueOf(PropertyInfo argument)
    {
        var none = Keys.NoneOf(argument) is { Length: 0 } ? "\"\"" : Keys.NoneOf(argument);
        var text = ArgumentDocs.WithNone(Documentation(argument, "value"), none);
        var match = UnlessSet().Match(text);
        if (!match.Success)
            return (InSentence(text.TrimEnd('.')), "");
        var range = string.Join(". ", new[] { match.Groups["range"].Value, match.Groups["more"].Value }
            .Select(part => part.Trim().TrimEnd('.')).Where(part => part.Length > 0));
        return (InSentence(range), InSentence(match.Groups["default"].Value + match.Groups["but"].Value));
    }

    /// <summary>With a small letter first, but for names such as ClusterIP.</summary>
    private static string InSentence(string text) =>
        Sentence().Replace(text, match => match.Value.ToLowerInvariant());

    private string TypeOf(PropertyInfo argument, string key, string owner)
    {
        var type = Nullable.GetUnderlyingType(argument.PropertyType) ?? argument.PropertyType;
        if (KubernetesReader.Reads(type))
        {
            return type.GenericTypeArguments is [var one]
                ? $"list of Kubernetes' {one.Name[..^"Args".Length]}" : $"Kubernetes' {type.Name[..^"Args".Length]}";
        }

        if (argument.IsDefined(typeof(AmountAttribute)))
            return "amount";
        if (type.IsEnum)
            return Choice(type, key);
        if (s_types.TryGetValue(type, out var plain))
            return plain;
        if (type.IsAbstract && !type.IsInterface)
        {
            return "one of " + string.Join(", ", type.GetNestedTypes().Select(
                kind => Group(argument, kind, $"{key}.{Keys.InCamelCase(kind.Name)}", owner)));
        }

        return type.GenericTypeArguments is [var item]
            ? $"{(key == "pools" ? "map of" : "list of")} {Group(argument, item, key, owner)}"
            : Group(argument, type, key, owner);
    }

    private string Group(PropertyInfo group, Type type, string key, string owner)
    {
        var title = _groups.Find(known => known.Type == type).Title;
        if (title is null)
        {
            title = _groups.Exists(known => known.Title == key) ? $"{key} of {owner}" : key;
            _groups.Add((type, title, group));
            foreach (var argument in Keys.ArgumentsOf(type).Where(argument => Keys.NameOf(argument).StartsWith('/')))
                _deploymentKeys.Add((Row(argument, owner), owner));
        }

        var anchor = title.Replace(".", "", StringComparison.Ordinal).Replace(' ', '-').ToLowerInvariant();
        return $"[{key}](#{anchor})";
    }

    private string Choice(Type type, string key)
    {
        var words = Keys.WordsOf(type);
        foreach (var (word, value) in words)
        {
            var row = $"`{word}` | {InCell(_docs.Read((Enum)value))} |";
            if (!_choices.Exists(choice => choice.EndsWith(row, StringComparison.Ordinal)))
                _choices.Add($"| `{key}` | {row}");
        }

        return string.Join(", ", words.Select(choice => $"`{choice.Word}`"));
    }

    private string Documentation(PropertyInfo argument, string part) => InCell(_docs.Read(argument, part));

    private static string InCell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);

    // A dot ends the default only before a space: docker.io/redis has some too.
    [GeneratedRegex(
        @"^(?:(?<range>.*?)[;.] )?(?<default>(?:[^;.]|\.\S)*?) unless set(?<but>(?:[^;.]|\.\S)*)[.;]?(?<more>.*)$")]
    private static partial Regex UnlessSet();

    [GeneratedRegex(@"^[A-Z][a-z]*(?=[ ,:]|-[a-z]|$)")]
    private static partial Regex Sentence();
}
