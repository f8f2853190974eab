using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Rollout;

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
        new Func<Input<int>, bool, Output<string>>(TextOf).Method.GetGenericMethodDefinition();

    /// <summary>The digest of any arguments.</summary>
    public static Output<string> Compute(InputArgs args) =>
        Text(args, hasResources: true).Apply(text => Naming.Digest(text, Length));

    /// <summary>A digest in two parts: see <see cref="TemplateAnnotation.HaveSameFixedPart"/>.</summary>
    public static Output<string> OfTemplate(string workload, PodTemplateSpecArgs template)
    {
        var fixedText = template.Metadata!
            .Apply(metadata => Output.Tuple(metadata.Labels.ToOutput(), metadata.Annotations.ToOutput()))
            .Apply(metadata =>
            {
                var (labels, annotations) = metadata;
                // Only Redis servers grow in place.
                var spec = TextOf(template.Spec!, hasResources: !annotations.ContainsKey(TemplateAnnotation.BudgetKey));
                return Join([("labels", FixedText(labels)), ("annotations", FixedText(annotations)), ("spec", spec)]);
            });
        return Output.Tuple(fixedText, Compute(template)).Apply(parts =>
        {
            var (text, whole) = parts;
            var first = Naming.Digest($"{workload}\n{text}", TemplateAnnotation.FixedDigestLength);
            return first + whole[first.Length..];
        });
    }

    private static Output<string> FixedText(ImmutableDictionary<string, string> metadata) =>
        Join(metadata.Where(entry => TemplateAnnotation.IsFixed(entry.Key))
            .Select(entry => (entry.Key, Output.Create($"{entry.Value}"))));

    private static Output<string> Text(object? value, bool hasResources) => value switch
    {
        ResourceRequirementsArgs when !hasResources => Output.Create(""),
        InputArgs args => Join(Members(args, hasResources)),
        IDictionary map => Join(map.Keys.Cast<string>().Select(key => (key, Text(map[key], hasResources)))),
        IEnumerable list and not string =>
            Join(list.Cast<object?>().Select((item, index) => ($"{index}", Text(item, hasResources)))),
        _ => Output.Create(Convert.ToString(value, CultureInfo.InvariantCulture) ?? ""),
    };

    private static Output<string> TextOf<T>(Input<T> input, bool hasResources) =>
        input.Apply(value => Text(value, hasResources));

    private static IEnumerable<(string Name, Output<string> Text)> Members(InputArgs args, bool hasResources)
    {
        foreach (var member in s_members.GetOrAdd(args.GetType(), Sent))
        {
            var input = member is FieldInfo field ? field.GetValue(args) : ((PropertyInfo)member).GetValue(args);
            if (input is null)
                continue;
            var type = input.GetType();
            while (type.GetGenericTypeDefinition() != typeof(Input<>))
                type = type.BaseType!;
            var text = s_textOf.MakeGenericMethod(type.GenericTypeArguments).Invoke(null, [input, hasResources]);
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
