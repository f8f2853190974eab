using System.Text.RegularExpressions;

namespace RedisInfra.Stacks.Tests;

/// <summary>The generated part of docs/reference/stack-file.md: a heading and a paragraph for each key.</summary>
internal sealed partial class StackFileDocument
{
    /// <summary>What a newcomer needs, in this order. All other keys find their section by themselves.</summary>
    private static readonly string[] s_common =
    [
        "topology", "shards", "replicasPerShard", "replicas", "resources", "storage", "persistence", "maxMemoryPolicy",
        "cache", "engine", "version", "config", "namespace", "users", "clients", "tls", "backups", "monitoring",
        "placement", "protect",
    ];

    private readonly StackKeys _keys;
    private readonly List<Entry> _common;
    private readonly List<Entry> _others;

    /// <summary>A group that several keys have is described below the first of them, whose path is this.</summary>
    private readonly Dictionary<Shape.Group, string> _paths = [];

    private readonly List<Section> _nested = [];

    public StackFileDocument(StackKeys keys)
    {
        _keys = keys;
        var entries = DeploymentEntries().ToDictionary(entry => entry.Path);
        _common = [.. s_common.Select(name => entries[name])];
        _others = [.. entries.Values.Except(_common).OrderBy(entry => entry.Path, StringComparer.OrdinalIgnoreCase)];
        FindGroups();
    }

    /// <summary>The sections, as Markdown.</summary>
    public string Text()
    {
        Section[] sections =
        [
            new("Common settings", "Most deployments need no more than these:", _common),
            new("More settings", "Several topologies have these:", [.. _others.Where(e => e.Topologies.Count > 1)]),
            .. _keys.Deployments.Select(deployment => TopologySection(deployment.Name)),
            new("Settings of the stack", "These are beside `redis-infra:redis`, and apply to all deployments:",
                [.. StackKeys.OfStack.Select(key => new Entry(key.Name, [new Form(key, [])]))]),
            .. _nested,
        ];
        return string.Join("\n\n", sections.SelectMany(Write)) + "\n";
    }

    private IEnumerable<Entry> DeploymentEntries()
    {
        var direct =
            from deployment in _keys.Deployments
            from key in deployment.Keys
            select (Key: key, Topology: deployment.Name);
        var inPools =
            from deployment in _keys.Deployments
            from pool in deployment.Keys.Select(key => GroupOf(key.Shape)).OfType<Shape.Group>()
            from key in pool.Keys.Where(key => key.IsOfServer)
            select (Key: key, Topology: $"{deployment.Name} (in each pool)");
        return direct.Concat(inPools)
            .GroupBy(use => use.Key, (key, uses) => new Form(key, [.. uses.Select(use => use.Topology)]))
            .GroupBy(form => form.Key.Name, (name, forms) => new Entry(name, [.. forms]));
    }

    /// <summary>Searches by depth, so that a group gets its shortest path.</summary>
    private void FindGroups()
    {
        // `service` is a better place for its group than `readService`, and `storage` than `logStorage`.
        var byTopologies = _others.OrderByDescending(entry => entry.Topologies.Count);
        var pending = new Queue<(Entry Entry, Section? Section)>();
        foreach (var entry in _common.Concat(byTopologies))
            pending.Enqueue((entry, null));
        while (pending.TryDequeue(out var outer))
        {
            foreach (var form in outer.Entry.Forms)
            {
                if (GroupOf(form.Key.Shape) is not { } group || _paths.ContainsKey(group))
                    continue;
                var name = NameOfGroup(outer.Entry, form);
                _paths[group] = name + ItemOf(form.Key.Shape);
                var section = outer.Section ?? AddSection(name, outer.Entry);
                var entries = EntriesOf(group, form.Key);
                section.Entries.InsertRange(section.Entries.IndexOf(outer.Entry) + 1, entries);
                entries.ForEach(entry => pending.Enqueue((entry, section)));
            }
        }

        _nested.Sort((first, second) => string.Compare(first.Title, second.Title, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>The key `proxy` has another group in each topology, so the names of these groups must differ.</summary>
    private static string NameOfGroup(Entry entry, Form form)
    {
        var groups = entry.Forms.Select(other => GroupOf(other.Key.Shape)).OfType<Shape.Group>().Distinct();
        return groups.Count() == 1 ? entry.Path : $"{entry.Path} ({string.Join(", ", form.Topologies)})";
    }

    /// <summary>A key that doesn't say what a change does inherits that from its outer key.</summary>
    private List<Entry> EntriesOf(Shape.Group group, StackKey outer) =>
    [
        .. group.Keys.Where(key => !key.IsOfServer)
            .Select(key => new Form(key with { Change = key.Change ?? outer.Change }, []))
            .GroupBy(form => PathOf(group, form.Key), (path, forms) => new Entry(path, [.. forms])),
    ];

    private Section AddSection(string name, Entry owner)
    {
        var section = new Section($"Keys of {name}", $"These keys are below {Link(owner.Path, owner.Path)}:", []);
        _nested.Add(section);
        return section;
    }

    private Section TopologySection(string topology)
    {
        bool IsOnlyHere(Entry entry) => entry.Topologies.SequenceEqual([topology]);

        var common = _common.Where(IsOnlyHere).Select(entry => Link(entry.Path, entry.Path)).ToList();
        var lead = common is []
            ? "Only this topology has these:"
            : $"Beside {string.Join(" and ", common)}, only this topology has these:";
        return new Section($"Settings of {topology}", lead, [.. _others.Where(IsOnlyHere)]);
    }

    private IEnumerable<string> Write(Section section)
    {
        if (section.Entries is [])
            return [];
        var index = string.Join(", ", section.Entries.Select(entry => Link(entry.Path, entry.Path)));
        return [$"## {section.Title}", $"{section.Lead} {index}.", .. section.Entries.SelectMany(Write)];
    }

    private IEnumerable<string> Write(Entry entry)
    {
        yield return $"### `{entry.Path}`";
        foreach (var form in entry.Forms)
        {
            yield return Facts(form);
            yield return $"{WithLinks(form.Key.Meaning)} {NestedKeys(form.Key.Shape)}".TrimEnd();
            if (ItemsOf(form.Key.Shape) is Shape.Choice choice)
                yield return WithLinks(string.Join('\n', choice.Words.Select(c => $"- `{c.Word}`: {c.Meaning}")));
        }
    }

    /// <summary>A quoted list, which docs/site.css turns into a box.</summary>
    private string Facts(Form form)
    {
        var isArgument = form.Key != _keys.TopologyKey && !StackKeys.OfStack.Contains(form.Key);
        if (isArgument && form.Key is { Change: null, Shape: not Shape.Group })
            throw new InvalidOperationException($"{form.Key.Name} has no [OnChange].");

        var isEverywhere = _keys.Deployments.All(deployment => form.Topologies.Contains(deployment.Name));
        (string Label, string? Value)[] facts =
        [
            ("Topologies", isEverywhere ? "all" : string.Join(", ", form.Topologies)),
            ("Type", NameOf(form.Key.Shape) + (form.Key.None is { } none ? $", or `{none}`" : "")),
            ("Default", form.Key.Default),
            ("When changed", form.Key.Change),
        ];
        var known = facts.Where(fact => !string.IsNullOrEmpty(fact.Value));
        return string.Join('\n', known.Select(fact => $"> - **{fact.Label}:** {fact.Value}"));
    }

    private string NestedKeys(Shape shape)
    {
        if (GroupOf(shape) is not { } group)
            return "";
        var keys = group.Keys.DistinctBy(key => key.Name)
            .Select(key => _paths.ContainsKey(group) ? Link(key.Name, PathOf(group, key)) : $"`{key.Name}`");
        return $"{(group.IsOneOf ? "Set one of" : "Keys:")} {string.Join(", ", keys)}.";
    }

    private string PathOf(Shape.Group group, StackKey key)
    {
        if (key.IsOfServer)
            return key.Name;
        // "proxy (sentinel)" has the key "proxy.image (sentinel)".
        return _paths[group].Split(' ', 2) is [var path, var topologies]
            ? $"{path}.{key.Name} {topologies}"
            : $"{_paths[group]}.{key.Name}";
    }

    private static string NameOf(Shape shape) => shape switch
    {
        Shape.Scalar scalar => scalar.Name,
        Shape.Choice => "choice",
        Shape.Manifest manifest => $"Kubernetes' {manifest.Kind}",
        Shape.ListOf list => $"list of {NameOf(list.Item)}s",
        Shape.MapOf map => $"map of {NameOf(map.Item)}s",
        _ => "group",
    };

    /// <summary>What stands for any item of a list or map in a path.</summary>
    private static string ItemOf(Shape shape) => shape switch
    {
        Shape.ListOf => "[]",
        Shape.MapOf => ".NAME",
        _ => "",
    };

    private static Shape ItemsOf(Shape shape) => shape switch
    {
        Shape.ListOf list => list.Item,
        Shape.MapOf map => map.Item,
        _ => shape,
    };

    private static Shape.Group? GroupOf(Shape shape) => ItemsOf(shape) as Shape.Group;

    private static string Link(string text, string heading) =>
        $"[`{text}`](#{NotInAnchor().Replace(heading.ToLowerInvariant(), "").Replace(' ', '-')})";

    /// <summary>Documentation comments name a page by its path, which becomes a link with the page's title.</summary>
    private static string WithLinks(string text) => PagePath().Replace(text, path =>
    {
        var page = path.Groups["page"].Value;
        var title = File.ReadLines(Stack.TextFile($"../../../docs/{page}")).First().TrimStart('#', ' ');
        return $"[{title}](../{page}{path.Groups["anchor"]})";
    });

    [GeneratedRegex(@"[^\w -]")]
    private static partial Regex NotInAnchor();

    [GeneratedRegex(@"\bdocs/(?<page>[\w/-]+\.md)(?<anchor>#[\w-]+)?")]
    private static partial Regex PagePath();

    /// <summary>A key as some topologies have it. A nested key names none, because its outer key does.</summary>
    private sealed record Form(StackKey Key, IReadOnlyList<string> Topologies);

    /// <summary>A heading, with one form for each way in which the key differs.</summary>
    private sealed record Entry(string Path, IReadOnlyList<Form> Forms)
    {
        public IReadOnlyList<string> Topologies => [.. Forms.SelectMany(form => form.Topologies).Distinct()];
    }

    private sealed record Section(string Title, string Lead, List<Entry> Entries);
}
