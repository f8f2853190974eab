using System.IO.Enumeration;
using System.Reflection;
using RedisInfra.Components;
using RedisInfra.Stacks.Reading;

namespace Lab.Tests.Walk;

/// <summary>A key of the stack file that the walk may change.</summary>
/// <param name="Path">Its path below the deployment, such as "resources.memory".</param>
/// <param name="Values">Its values in YAML; empty if <see cref="SettingValues"/> lacks them.</param>
/// <param name="Kinds">What its argument declares about changes.</param>
/// <param name="Group">The path that the file must have before this key can be set; null for none.</param>
internal sealed record Setting(string Path, IReadOnlyList<string> Values, ChangeKind Kinds, string? Group)
{
    /// <summary>The beginning of the paths in twemproxy's only pool.</summary>
    public const string Pool = "pools.main.";

    /// <summary>Whether a file is invalid if it has the group without this key.</summary>
    public bool IsNeeded { get; private init; }

    public bool IsDirective => Path.Split('.') is [.., "config", _];

    /// <summary>The settings of a topology, from the arguments of its component.</summary>
    public static IReadOnlyList<Setting> AllOf(string topology)
    {
        var args = RedisInfra.Stacks.StackTopology.All.Single(known => known.Word == topology).Args();
        var protect = new Setting("protect", ["true"], ChangeKind.Nothing, Group: null);
        return [protect, .. new Setting("", [], ChangeKind.Live, Group: null).Below(args.GetType(), topology)];
    }

    private IEnumerable<Setting> Below(Type type, string topology) =>
        Keys.ArgumentsOf(type).SelectMany(argument => Of(argument, topology));

    private IEnumerable<Setting> Of(PropertyInfo argument, string topology)
    {
        var key = Keys.NameOf(argument);
        var path = key.StartsWith('/') || Path == "" ? key.TrimStart('/') : $"{Path}.{key}";
        if (IsLeftOut(path, topology))
            return [];

        var type = Nullable.GetUnderlyingType(argument.PropertyType) ?? argument.PropertyType;
        var kinds = argument.GetCustomAttribute<OnChangeAttribute>()?.Kinds ?? Kinds;
        var setting = new Setting(path, ListedValues(path, topology) ?? ValuesOf(type), kinds, Group)
        {
            IsNeeded = Keys.IsNeeded(argument),
        };
        if (key == "config" && setting.Values is [])
            return setting.Directives();
        if (key == "pools")
            return (setting with { Path = Pool.TrimEnd('.') }).Below(type.GenericTypeArguments[0], topology);

        var isGroup = type.IsClass && type.Assembly == typeof(RedisInfraArgs).Assembly;
        if (!isGroup)
            return [setting];

        // A group with values of its own can be switched on and off.
        Setting[] own = setting.Values is [] ? [] : [setting];
        if (!type.IsAbstract)
            return [.. own, .. (setting with { Group = own is [] ? Group : path }).Below(type, topology)];

        var ofAlternatives =
            from alternative in type.GetNestedTypes()
            let inner = $"{path}.{Keys.InCamelCase(alternative.Name)}"
            where !IsLeftOut(inner, topology)
            from found in (setting with { Path = inner, Group = inner }).Below(alternative, topology)
            select found;
        return [.. own, .. ofAlternatives];
    }

    private IEnumerable<Setting> Directives() =>
        from directive in SweepValues.Of(isValkey: false).Union(SweepValues.Of(isValkey: true))
        select this with { Path = $"{Path}.{directive.Key}", Values = [$"'{directive.Value}'"] };

    private static string[] ValuesOf(Type type)
    {
        if (type == typeof(bool))
            return ["true", "false"];
        return type.IsEnum ? [.. Keys.WordsOf(type).Select(choice => choice.Word)] : [];
    }

    private static string[]? ListedValues(string path, string topology) =>
        SettingValues.Drawn.FirstOrDefault(entry => Matches(entry.Pattern, path, topology)).Values;

    private static bool IsLeftOut(string path, string topology) =>
        SettingValues.LeftOut.SelectMany(entry => entry.Patterns).Any(pattern => Matches(pattern, path, topology));

    private static bool Matches(string pattern, string path, string topology) =>
        FileSystemName.MatchesSimpleExpression(
            pattern.Replace($"{topology}:", ""), path.Replace(Pool, ""), ignoreCase: false);
}
