using System.Collections;
using System.Reflection;
using Pulumi;

namespace RedisInfra.Stacks.Reading;

/// <summary>Reads values of Kubernetes' own types, written as in its manifests.</summary>
/// <param name="readSimple">
/// Reads a string, a number, or a list or map of strings. Returns false for other types.
/// </param>
/// <param name="readInput">As <see cref="DeploymentReader.ReadInput"/>.</param>
internal sealed class KubernetesReader(
    Dictionary<Type, Func<SettingsReader, string, object?>> readSimple,
    Func<string, Type, Func<object?>, object?> readInput)
{
    /// <summary>Whether the type is a type of the Kubernetes provider, or a list or input of such a type.</summary>
    public static bool Reads(Type type) => (type.GenericTypeArguments.FirstOrDefault() ?? type).Namespace!
        .StartsWith("Pulumi.Kubernetes.", StringComparison.Ordinal);

    /// <summary>The value of a key; null if the file has no value or an invalid value.</summary>
    public object? Read(Type type, SettingsReader group, string key)
    {
        if (!group.Has(key))
            return null;
        if (readSimple.TryGetValue(type, out var read))
            return read(group, key);
        var item = type.GenericTypeArguments.FirstOrDefault();
        var value = item switch
        {
            null => Create(type, group.Group(key)),
            _ when type == typeof(InputUnion<int, string>) =>
                group.IsNumber(key) ? group.Number(key) : (object?)group.Text(key),
            _ when type == typeof(InputList<int>) => group.NumberList(key).ToArray(),
            _ when type.IsAssignableTo(typeof(IEnumerable)) => List(item, group.Groups(key)),
            _ when item == typeof(bool) => group.Flag(key),
            _ => Create(item, group.Group(key)),
        };
        // Inputs are made by their implicit conversions.
        return value is null || type.IsInstanceOfType(value) ? value
            : type.GetMethod("op_Implicit", [value.GetType()])!.Invoke(null, [value]);
    }

    public static IList NewList(Type item) => (IList)Activator.CreateInstance(typeof(List<>).MakeGenericType(item))!;

    private IList List(Type type, IReadOnlyList<SettingsReader> entries)
    {
        var list = NewList(type);
        foreach (var entry in entries)
            list.Add(Create(type, entry));
        return list;
    }

    private object Create(Type type, SettingsReader group)
    {
        var created = Activator.CreateInstance(type)!;
        // For a list, InputAttribute is on the backing field instead of the property.
        foreach (var member in type.GetMembers(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic))
        {
            var input = member.CustomAttributes.FirstOrDefault(
                attribute => attribute.AttributeType == typeof(InputAttribute));
            if (input is not { ConstructorArguments: [{ Value: string key }, { Value: bool isNeeded }, ..] })
                continue;

            var property = type.GetProperty(
                member.Name.TrimStart('_'), BindingFlags.Instance | BindingFlags.Public | BindingFlags.IgnoreCase)!;
            var isMissing = !group.Has(key) && group.Exists;
            var kind = property.PropertyType;
            var hasComponentDefault = key is "maxSkew" or "whenUnsatisfiable";
            if (readInput(group.PathOf(key), kind, () => Read(kind, group, key)) is { } value)
                property.SetValue(created, value);
            else if (isNeeded && isMissing && !hasComponentDefault)
                group.Missing(key);
        }

        return created;
    }
}
