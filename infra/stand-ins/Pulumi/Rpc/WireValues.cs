using System.Collections.Immutable;
using Google.Protobuf.WellKnownTypes;
using Pulumi.Experimental;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace Pulumi.Rpc;

/// <summary>
/// Values as they are sent. What JSON has no kind for is a map with a mark; an unknown value is a fixed text.
/// </summary>
internal static class WireValues
{
    public const string Unknown = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
    private const string Mark = "4dabf18193072939515e22adb298388d";
    private const string SecretMark = "1b47061264138c4ac30d75fd1eb44270";
    private const string ReferenceMark = "5cf8f73096256a8f31e491e813e4eb8e";
    private const string OutputMark = "d0e6a833031e9bbcd3f4e8bde6ca49a4";

    public static Struct? ToWire(this IDictionary<string, PropertyValue>? bag) =>
        bag is null ? null : new() { Fields = { bag.ToDictionary(pair => pair.Key, pair => Write(pair.Value)) } };

    public static Bag ToBag(this Struct? wire) =>
        wire?.Fields.ToImmutableDictionary(pair => pair.Key, pair => Read(pair.Value)) ?? Bag.Empty;

    private static Value Write(PropertyValue value) => value.IsSecret
        ? Marked(SecretMark, new() { ["value"] = value.WithSecret(false) })
        : value.Match(
            Value.ForNull, Value.ForBool, Value.ForNumber, Value.ForString,
            items => Value.ForList([.. items.Select(Write)]),
            map => Value.ForStruct(map.ToWire()),
            NoFiles, NoFiles, Write, () => Value.ForString(Unknown));

    private static Value Write(ResourceReference reference)
    {
        var fields = new Dictionary<string, PropertyValue> { ["urn"] = new(reference.URN.ToString()) };
        if (reference.Id is { } id)
            fields["id"] = id.IsComputed ? new("") : id;
        if (reference.PackageVersion.Length > 0)
            fields["packageVersion"] = new(reference.PackageVersion);
        return Marked(ReferenceMark, fields);
    }

    private static Value Marked(string mark, Dictionary<string, PropertyValue> fields)
    {
        fields[Mark] = new(mark);
        return Value.ForStruct(fields.ToWire());
    }

    private static Value NoFiles(AssetOrArchive value) =>
        throw new NotSupportedException("The stand-in SDK can't send assets or archives. Use the official packages.");

    private static PropertyValue Read(Value value) => value.KindCase switch
    {
        Value.KindOneofCase.BoolValue => new(value.BoolValue),
        Value.KindOneofCase.NumberValue => new(value.NumberValue),
        Value.KindOneofCase.StringValue =>
            value.StringValue == Unknown ? PropertyValue.Computed : new(value.StringValue),
        Value.KindOneofCase.ListValue => new(value.ListValue.Values.Select(Read).ToImmutableArray()),
        Value.KindOneofCase.StructValue => Read(value.StructValue.ToBag()),
        _ => PropertyValue.Null,
    };

    private static PropertyValue Read(Bag map) => Text(map, Mark) switch
    {
        null => new(map),
        SecretMark => map.GetValueOrDefault("value", PropertyValue.Null).WithSecret(true),
        ReferenceMark => new(new ResourceReference(
            new Urn(Text(map, "urn")!), Text(map, "id") is "" ? PropertyValue.Computed : map.GetValueOrDefault("id"),
            Text(map, "packageVersion") ?? "")),
        OutputMark => map.GetValueOrDefault("value", PropertyValue.Computed)
            .WithSecret(map.TryGetValue("secret", out var flag) && flag.TryGetBool(out var isSecret) && isSecret)
            .WithDependencies(map.TryGetValue("dependencies", out var list) && list.TryGetArray(out var urns)
                ? [.. urns.Select(urn => new Urn($"{urn}"))] : []),
        var other => throw new NotSupportedException($"The stand-in SDK can't read a value with the mark {other}."),
    };

    private static string? Text(Bag map, string key) =>
        map.TryGetValue(key, out var value) && value.TryGetString(out var text) ? text : null;
}
