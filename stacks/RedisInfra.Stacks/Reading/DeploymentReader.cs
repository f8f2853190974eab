using System.Collections;
using System.Reflection;
using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Reading;

/// <summary>
/// Fills a component's arguments from an entry of <c>redis-infra:redis</c>: each argument by its type, from the key
/// that <see cref="Keys"/> names. A new argument needs no line here, unless its type is new. Only the component decides
/// which values are allowed; <see cref="Report"/> translates its findings into the words of the stack file.
/// </summary>
internal sealed partial class DeploymentReader(SettingsReader deployment, SiteSettings site)
{
    private const string Backups = "backups";

    private static readonly Dictionary<Type, Func<SettingsReader, string, object?>> s_values = new()
    {
        [typeof(string)] = (group, key) => group.Text(key),
        [typeof(bool)] = (group, key) => group.Flag(key),
        [typeof(int)] = (group, key) => group.Number(key),
        [typeof(TimeSpan)] = (group, key) => group.Duration(key),
        [typeof(Input<string>)] = (group, key) => group.Text(key) is { } text ? (Input<string>)text : null,
        [typeof(Input<int>)] = (group, key) => group.Number(key) is { } number ? (Input<int>)number : null,
        // Server-side apply takes ownership of every field that is set, so an empty map or list stays unset.
        [typeof(InputMap<string>)] = (group, key) =>
            group.Texts(key) is { IsEmpty: false } texts ? (InputMap<string>)texts : null,
        [typeof(InputList<string>)] = (group, key) =>
            group.TextList(key) is { IsEmpty: false } texts ? (InputList<string>)texts : null,
        [typeof(List<string>)] = (group, key) => group.TextList(key).ToList(),
        [typeof(List<int>)] = (group, key) => group.NumberList(key).ToList(),
        [typeof(Dictionary<int, int>)] = (group, key) => group.Numbers(key),
    };

    /// <summary>
    /// The keys below the deployment, by the component's path of an argument: <c>Pools["a"].Port</c>.
    /// </summary>
    private readonly Dictionary<string, string> _keys = new(StringComparer.Ordinal);

    /// <summary>The stack file's words for the values of choices.</summary>
    private readonly Dictionary<string, string> _words = new(StringComparer.Ordinal);

    /// <summary>
    /// Wraps the reading of each argument: it gets the argument's path and type, and the function that reads its value.
    /// The provider uses it for values that JSON can't express: unknown values, secrets, and outputs of resources.
    /// </summary>
    public Func<string, Type, Func<object?>, object?> ReadInput { get; init; } = (_, _, read) => read();

    public void Fill(ResourceArgs args)
    {
        Fill(args, deployment, "");
        if (args is ZookeeperEnsembleArgs && deployment.Keys.Contains(Backups) && deployment.Has(Backups))
        {
            deployment.Findings.Add(
                ArgumentErrors.UnsupportedSetting, deployment.PathOf(Backups),
                "Backups aren't supported for ZooKeeper.",
                cause: "Its snapshots lack the latest changes, and a Job can't read its transaction log.",
                remedy: "Remove `backups`, and take snapshots of the ensemble's volumes.");
        }
    }

    /// <summary>Adds the component's findings to the errors of the file, in the words of the file.</summary>
    public void Report(IEnumerable<Diagnostic> findings)
    {
        // A value that couldn't be read was already reported, so it gets no second error.
        var reported = deployment.Findings.Select(finding => finding.Argument).ToHashSet();
        foreach (var finding in findings.Select(InFile).Where(finding => !reported.Contains(finding.Argument)))
            deployment.Findings.Add(finding);
    }

    /// <summary>
    /// Translates a component's finding: the argument <c>Resources.Memory</c> becomes the key
    /// <c>redis-infra:redis.a.resources.memory</c>, and the names in backticks become keys, too.
    /// </summary>
    public Diagnostic InFile(Diagnostic finding)
    {
        var key = finding.Argument is null ? null : KeyOf(finding.Argument);
        return finding with
        {
            Argument = key is null ? deployment.Path : deployment.PathOf(key),
            Text = InKeys(finding.Text),
            Cause = InKeys(finding.Cause),
            Remedy = InKeys(finding.Remedy),
        };
    }

    /// <returns>False when a value is missing that has no default.</returns>
    private bool Fill(object outer, SettingsReader group, string prefix)
    {
        var isComplete = true;
        foreach (var argument in Keys.ArgumentsOf(outer.GetType()))
        {
            var (keys, key) = Locate(group, Keys.NameOf(argument));
            var isOfServer = argument.DeclaringType == typeof(RedisServerArgs);
            var args = isOfServer ? ((IRedisServer)outer).Args : outer;
            var name = isOfServer ? $"{prefix}Server.{argument.Name}" : prefix + argument.Name;
            _keys[name] = keys.PathOf(key)[(deployment.Path.Length + 1)..];
            if (Keys.NoneOf(argument) is { } none && keys.Says(key, none))
            {
                argument.SetValue(args, null);
                continue;
            }

            var isSet = keys.Has(key);
            var value = ReadInput(
                keys.PathOf(key), argument.PropertyType, () => Read(args, argument, keys, key, name));
            if (value is null && Keys.IsNeeded(argument))
            {
                isComplete = false;
                if (!isSet)
                    keys.Missing(key);
            }

            value ??= site.ValueOf(args, argument.Name);
            if (value is not null)
                argument.SetValue(args, value);
        }

        return isComplete;
    }

    private (SettingsReader Group, string Key) Locate(SettingsReader group, string key)
    {
        if (key.StartsWith('/'))
            return (deployment, key[1..]);
        return key.Split('.') is [var outer, var inner] ? (group.Group(outer), inner) : (group, key);
    }

    /// <summary>
    /// The value for an argument. Null if the file has no value or an invalid value, so that the default stays.
    /// </summary>
    private object? Read(object args, PropertyInfo argument, SettingsReader group, string key, string name)
    {
        var type = Nullable.GetUnderlyingType(argument.PropertyType) ?? argument.PropertyType;
        if (KubernetesReader.Reads(type))
            return new KubernetesReader(s_values, ReadInput).Read(type, group, key);
        if (argument.IsDefined(typeof(AmountAttribute)))
            return group.Amount(key) is { } amount ? (Input<string>)amount : null;

        // The configuration may have been encrypted, but it reaches a program as plain text, so the password is marked
        // as a secret again.
        if (Keys.IsPassword(argument))
            return group.Password(key) is { } text ? (Input<string>)Output.CreateSecret(text) : null;

        switch (argument.Name)
        {
            // The key "snapshots" is true, false or the rules.
            case nameof(RedisPersistence.Snapshots) when group.HasItems(key): return true;
            case nameof(RedisPersistence.SnapshotRules) when !group.HasItems(key): return null;
            case nameof(TwemproxyPoolArgs.Pools): return Pools(group.Group(key), name);
        }

        if (s_values.TryGetValue(type, out var read))
            return read(group, key);
        if (type.IsEnum)
            return Choice(type, group, key);
        if (type.IsAbstract && !type.IsInterface)
            return OneOf(type, group.Group(key), name);
        if (type.IsGenericType)
            return List(type.GetGenericArguments()[0], group, key, name);
        // A group with defaults is filled even without keys, because the keys of some of its arguments are in other
        // groups.
        if (argument.GetValue(args) is not { } given)
            return Create(type, group.Group(key), name);
        Fill(given, group.Group(key), name + ".");
        return given;
    }

    private object? Choice(Type type, SettingsReader group, string key)
    {
        var words = Keys.WordsOf(type);
        foreach (var choice in words)
            _words[choice.Value.ToString()!] = choice.Word;
        var word = group.Word(key, [.. words.Select(choice => choice.Word)]);
        return words.FirstOrDefault(choice => choice.Word == word).Value;
    }

    /// <summary>The object of a group; null when the file doesn't have the group, or a key is missing.</summary>
    private object? Create(Type type, SettingsReader group, string name)
    {
        if (!group.Exists)
            return null;
        var constructor = type.GetConstructors().Single();
        var defaults = constructor.GetParameters()
            .Select(parameter => parameter.HasDefaultValue ? parameter.DefaultValue : null);
        var created = constructor.Invoke([.. defaults]);
        return Fill(created, group, name + ".") ? created : null;
    }

    /// <summary>
    /// Reads a list; null if the file doesn't have the key. Components name an item by its first argument if that is a
    /// string, as in <c>Users["app"]</c>, or else by its index, as in <c>Clients[0]</c>.
    /// </summary>
    private IList? List(Type type, SettingsReader group, string key, string name)
    {
        if (!group.Has(key))
            return null;
        var items = KubernetesReader.NewList(type);
        foreach (var entry in group.Groups(key))
        {
            if (Create(type, entry, entry.Path) is not { } item)
                continue;
            var id = Keys.ArgumentsOf(type).First().GetValue(item) is string text ? $"\"{text}\"" : $"{items.Count}";
            items.Add(item);
            _keys[$"{name}[{id}]"] = entry.Path[(deployment.Path.Length + 1)..];
        }

        return items;
    }

    private List<TwemproxyServerPoolArgs> Pools(SettingsReader group, string name)
    {
        var pools = new List<TwemproxyServerPoolArgs>();
        foreach (var key in group.Keys.Order(StringComparer.Ordinal))
        {
            var pool = new TwemproxyServerPoolArgs { Name = key };
            Fill(pool, group.Group(key), $"{name}[\"{key}\"].");
            pools.Add(pool);
        }

        return pools;
    }

    /// <summary>
    /// Reads the storage of servers or of backups. Each kind of storage has its own key, and only one of these keys may
    /// be present. Null if the group is missing or has no valid storage.
    /// </summary>
    private object? OneOf(Type type, SettingsReader group, string name)
    {
        if (!group.Exists)
            return null;
        var kinds = type.GetNestedTypes().ToDictionary(kind => Keys.InCamelCase(kind.Name));
        var named = kinds.Keys.Where(group.Has).ToList();
        if (named.Count > 1)
        {
            group.Findings.Add(
                ArgumentErrors.Conflict, group.Path, $"The keys {string.Join(" and ", named)} exclude each other.",
                "Data can only be in one place.", "Keep one of them.");
        }

        if (!group.Keys.Any())
        {
            group.Findings.Add(
                ArgumentErrors.Missing, group.Path, "The group is empty.",
                remedy: $"Add one of the keys {string.Join(", ", kinds.Keys)}.");
        }

        // All kinds are read, so that the errors of a second kind are reported, too.
        var storages = named.Select(kind => Create(kinds[kind], group.Group(kind), name)).ToList();
        return storages.FirstOrDefault(storage => storage is not null);
    }

    /// <summary>The key of an argument, or of an entry in its map or list; null if the argument has no key.</summary>
    private string? KeyOf(string name)
    {
        if (_keys.TryGetValue(name, out var key))
            return key;
        var end = name.LastIndexOf(name.EndsWith(']') ? '[' : '.');
        return end < 0 || KeyOf(name[..end]) is not { } outer
            ? null
            : $"{outer}.{Keys.InCamelCase(name[(end + 1)..].TrimEnd(']').Trim('"'))}";
    }

    /// <summary>The text with the stack file's words for the arguments and choices that it has in backticks.</summary>
    private string InKeys(string text) => NameOrQuote().Replace(text, match =>
    {
        var name = match.Groups["name"];
        return name.Success ? $"`{WordFor(name.Value)}`" : match.Value;
    });

    private string WordFor(string name) =>
        KeyOf(name) ?? _words.GetValueOrDefault(name) ?? Keys.InCamelCase(name.Replace("Server.", ""));

    /// <summary>Also matches strings in quotes, so that backticks in the user's values are left alone.</summary>
    [GeneratedRegex("""
        "[^"]*"|`(?<name>[A-Z][^`]*)`
        """)]
    private static partial Regex NameOrQuote();
}
