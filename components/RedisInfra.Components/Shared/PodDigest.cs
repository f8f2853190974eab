using System.Collections;
using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The digest of a pod template. It is an input of the topology resources, so every change that rolls a workload's pods
/// also verifies the topology again.
/// </summary>
internal static class PodDigest
{
    private const int Length = 16;

    private static readonly ConcurrentDictionary<Type, MemberInfo[]> s_members = new();

    private static readonly MethodInfo s_textOf =
        new Func<Input<int>, Output<string>>(TextOf).Method.GetGenericMethodDefinition();

    /// <param name="workload">The name of the workload.</param>
    /// <param name="template">The template of its pods, or any other arguments.</param>
    public static Output<string> Compute(string workload, InputArgs template) =>
        Text(template).Apply(text => Naming.Digest($"{workload}\n{text}", Length));

    private static Output<string> Text(object? value) => value switch
    {
        InputArgs args => Join(Members(args)),
        IDictionary map => Join(map.Keys.Cast<string>().Select(key => (key, Text(map[key])))),
        IEnumerable list and not string => Join(list.Cast<object?>().Select((item, index) => ($"{index}", Text(item)))),
        _ => Output.Create(Convert.ToString(value, CultureInfo.InvariantCulture) ?? ""),
    };

    private static Output<string> TextOf<T>(Input<T> input) => input.Apply(value => Text(value));

    private static IEnumerable<(string Name, Output<string> Text)> Members(InputArgs args)
    {
        foreach (var member in s_members.GetOrAdd(args.GetType(), Sent))
        {
            var input = member is FieldInfo field ? field.GetValue(args) : ((PropertyInfo)member).GetValue(args);
            if (input is null)
                continue;
            var type = input.GetType();
            while (type.GetGenericTypeDefinition() != typeof(Input<>))
                type = type.BaseType!;
            var text = s_textOf.MakeGenericMethod(type.GenericTypeArguments).Invoke(null, [input]);
            yield return (member.Name.Trim('_').ToLowerInvariant(), (Output<string>)text!);
        }
    }

    /// <summary>
    /// The members that Pulumi serializes. For a list this is the field, because reading the property would create an
    /// empty list.
    /// </summary>
    private static MemberInfo[] Sent(Type type) =>
    [
        .. type.GetMembers(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(member => member.IsDefined(typeof(InputAttribute))),
    ];

    /// <summary>Joins the parts in a fixed order, so that different parts never give the same text.</summary>
    private static Output<string> Join(IEnumerable<(string Name, Output<string> Text)> parts) => Output
        .All(parts.OrderBy(part => part.Name, StringComparer.Ordinal)
            .Select(part => part.Text.Apply(text => $"{part.Name}:{text.Length}:{text}")))
        .Apply(texts => string.Concat(texts));
}
