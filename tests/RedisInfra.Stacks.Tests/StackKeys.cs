using System.Collections;
using System.Reflection;
using System.Text.RegularExpressions;
using RedisInfra.Components;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Stacks.Tests;

/// <summary>
/// All keys of a stack file, from the types and the documentation of the arguments. A new argument needs no line here.
/// </summary>
internal sealed partial class StackKeys
{
    private static readonly Dictionary<Type, Shape> s_scalars = new()
    {
        [typeof(string)] = Shape.Scalar.Text,
        [typeof(bool)] = Shape.Scalar.Flag,
        [typeof(int)] = Shape.Scalar.Number,
        [typeof(TimeSpan)] = Shape.Scalar.Duration,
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

    private static readonly StackKey s_version = new(
        "version",
        "The exact version of the official image of the `engine`, such as `8.8.6`. Use it instead of `image`. It only "
        + "exists in stack files.",
        Shape.Scalar.Text)
    {
        Default = "the version of the default `image`",
        Change = s_changes[ChangeKind.Restart],
    };

    private static readonly StackKey s_protect = new(
        "protect",
        "Whether Pulumi refuses to destroy, remove or rename the deployment: see "
        + "docs/how-to/environments.md#protect-the-data. In a program, it is Pulumi's option `Protect`.",
        Shape.Scalar.Flag)
    {
        Default = "false",
        Change = s_changes[ChangeKind.Nothing],
    };

    private readonly ArgumentDocs _docs =
        new(File.OpenRead(Path.ChangeExtension(typeof(RedisClusterArgs).Assembly.Location, ".xml")));

    private readonly Dictionary<Type, Shape> _shapes = [];

    /// <summary>The keys of the topology that is being described.</summary>
    private Shape.Group _deployment = new("");

    public StackKeys()
    {
        var words = StackTopology.All.Select(topology => (topology.Word, Introduce(topology)));
        TopologyKey = new StackKey(
            "topology", "The kind of deployment: see docs/reference/topologies.md. In a program, it is the class.",
            new Shape.Choice([.. words]))
        {
            Default = $"`{StackTopology.All[0].Word}`",
        };
        Deployments = [.. StackTopology.All.Select(Describe)];
    }

    /// <summary>The keys outside of <c>redis-infra:redis</c>, which apply to all deployments.</summary>
    public static IReadOnlyList<StackKey> OfStack { get; } =
    [
        new("kubernetes:context", "The context of the kubeconfig, which names the Kubernetes cluster.",
            Shape.Scalar.Text) { Default = "the context that kubectl uses" },
        new("kubernetes:kubeconfig", "The path or the content of a kubeconfig.", Shape.Scalar.Text)
            { Default = "the kubeconfig that kubectl uses" },
        new("kubernetes:namespace", "The namespace of deployments that don't set their own.", Shape.Scalar.Text)
            { Default = "the namespace of the context" },
        new("redis-infra:images", "The images of deployments that don't set their own.", DescribeImages())
            { Default = "pinned versions" },
    ];

    public StackKey TopologyKey { get; }

    /// <summary>The keys of each topology, in a group that has the topology's name. The first is the default.</summary>
    public IReadOnlyList<Shape.Group> Deployments { get; }

    private static Shape.Group DescribeImages()
    {
        var images = new Shape.Group("images");
        foreach (var name in SiteSettings.ImageKeys)
            images.Keys.Add(new StackKey(name, "An image as repository:tag, never latest.", Shape.Scalar.Text));
        return images;
    }

    /// <summary>The first sentence about the component. The others are for programmers.</summary>
    private string Introduce(StackTopology topology)
    {
        var args = topology.Args().GetType();
        var component = args.Assembly.GetType(args.FullName![..^"Args".Length], throwOnError: true)!;
        return _docs.Read(component).Split(". ")[0].TrimEnd('.') + ".";
    }

    private Shape.Group Describe(StackTopology topology)
    {
        var args = topology.Args();
        _deployment = new Shape.Group(topology.Word) { Keys = { TopologyKey, s_protect } };
        if (args is RedisComponentArgs)
            _deployment.Keys.Add(s_version);
        AddArguments(args.GetType(), _deployment);
        return _deployment;
    }

    /// <summary>Nested keys ("outer.inner") are added last, so that their group exists by then.</summary>
    private void AddArguments(Type type, Shape.Group group)
    {
        foreach (var argument in Keys.ArgumentsOf(type).OrderBy(argument => Keys.NameOf(argument).Contains('.')))
        {
            var path = Keys.NameOf(argument);
            var owner = path.Split('.') switch
            {
                [var outer, _] => GroupIn(group, outer),
                _ => path.StartsWith('/') ? _deployment : group,
            };
            var key = Describe(argument, path.Split('.', '/')[^1]);
            // All topologies share the group `pod`, and each adds the same keys to it.
            if (!owner.Keys.Contains(key))
                owner.Keys.Add(key);
        }
    }

    private static Shape.Group GroupIn(Shape.Group outer, string name)
    {
        if (!outer.Keys.Exists(key => key.Name == name))
            outer.Keys.Add(new StackKey(name, ArgumentDocs.OfKeyGroup(name), new Shape.Group(name)));
        return (Shape.Group)outer.Keys.Single(key => key.Name == name).Shape;
    }

    private StackKey Describe(PropertyInfo argument, string name)
    {
        var shape = ShapeOf(argument);
        var (limits, initial, more) = ReadValue(argument);
        // A flag, a choice or a group has no limits to name, so the documentation has a remark in their place.
        var isRemark = shape == Shape.Scalar.Flag || shape is Shape.Choice or Shape.Group;
        var value = isRemark || limits is "" ? limits : $"Value: {InSentence(limits)}";
        var sentences = new[] { _docs.Read(argument, "summary"), value, more }.Where(part => part is not "");
        return new StackKey(name, string.Join(' ', sentences.Select(AsSentence)), shape)
        {
            Default = Keys.IsNeeded(argument) ? "must be set" : initial,
            Change = argument.GetCustomAttribute<OnChangeAttribute>() is { } change ? InWords(change.Kinds) : null,
            None = Keys.NoneOf(argument) is { Length: > 0 } none ? none : null,
            IsOfServer = argument.DeclaringType == typeof(RedisServerArgs),
        };
    }

    private static string InWords(ChangeKind kinds) =>
        string.Join(", ", s_changes.Where(word => kinds.HasFlag(word.Key)).Select(word => word.Value));

    /// <summary>
    /// "10 to 90; 75 unless set, 65 with a file. More." has the limits "10 to 90" and the default "75, 65 with a file".
    /// </summary>
    private (string Limits, string? Default, string More) ReadValue(PropertyInfo argument)
    {
        var none = Keys.NoneOf(argument) is { Length: 0 } ? "\"\"" : Keys.NoneOf(argument);
        var text = ArgumentDocs.WithNone(_docs.Read(argument, "value"), none);
        if (UnlessSet().Match(text) is not { Success: true, Groups: var parts })
            return (text, null, "");
        var initial = InSentence(parts["default"].Value + parts["but"].Value);
        return (parts["range"].Value, initial, parts["more"].Value.Trim());
    }

    private static string AsSentence(string text) => $"{char.ToUpperInvariant(text[0])}{text[1..].TrimEnd('.')}.";

    /// <summary>With a small letter first, but for names such as ClusterIP.</summary>
    private static string InSentence(string text) => Sentence().Replace(text, match => match.Value.ToLowerInvariant());

    private Shape ShapeOf(PropertyInfo argument)
    {
        if (argument.IsDefined(typeof(AmountAttribute)))
            return Shape.Scalar.Amount;
        if (argument.Name == nameof(TwemproxyPoolArgs.Pools))
            return new Shape.MapOf(ShapeOf(argument.PropertyType.GenericTypeArguments[0]));
        return ShapeOf(argument.PropertyType);
    }

    /// <summary>Each type has one shape, so a key that is the same in two topologies is equal in both.</summary>
    private Shape ShapeOf(Type type)
    {
        if (!_shapes.ContainsKey(type))
            _shapes[type] = s_scalars.GetValueOrDefault(type) ?? CreateShape(type);
        return _shapes[type];
    }

    private Shape CreateShape(Type type)
    {
        if (type.IsGenericType)
        {
            var item = ShapeOf(type.GenericTypeArguments[^1]);
            if (type.GetGenericTypeDefinition() == typeof(Pulumi.InputMap<>) || type.GenericTypeArguments.Length == 2)
                return new Shape.MapOf(item);
            return type.IsAssignableTo(typeof(IEnumerable)) ? new Shape.ListOf(item) : item;
        }

        if (type.IsEnum)
            return new Shape.Choice([.. Keys.WordsOf(type).Select(word => (word.Word, _docs.Read((Enum)word.Value)))]);
        if (KubernetesReader.Reads(type))
            return new Shape.Manifest(type.Name[..^"Args".Length]);
        if (type.Assembly != typeof(RedisInfraArgs).Assembly)
            throw new InvalidOperationException($"The reference and the schema don't know the type {type}.");

        var group = new Shape.Group(type.DeclaringType?.Name + type.Name) { IsOneOf = type.IsAbstract };
        if (group.IsOneOf)
            group.Keys.AddRange(type.GetNestedTypes().Select(DescribeKind));
        else
            AddArguments(type, group);
        return group;
    }

    private StackKey DescribeKind(Type kind) =>
        new(Keys.InCamelCase(kind.Name), _docs.Read(kind), ShapeOf(kind));

    // A dot ends the default only before a space: docker.io/redis has some too.
    [GeneratedRegex(
        @"^(?:(?<range>.*?)[;.] )?(?<default>(?:[^;.]|\.\S)*?) unless set(?<but>(?:[^;.]|\.\S)*)[.;]?(?<more>.*)$")]
    private static partial Regex UnlessSet();

    [GeneratedRegex(@"^[A-Z][a-z]*(?=[ ,:]|-[a-z]|$)")]
    private static partial Regex Sentence();
}
