using System.Collections.Immutable;
using Google.Protobuf.WellKnownTypes;
using Pulumi.Experimental;
using Pulumi.Rpc;

namespace StandIns.Pulumi.Tests.Values;

public sealed class WireValuesTests
{
    private const string Mark = "'4dabf18193072939515e22adb298388d'";
    private const string Secret = $"{Mark}: '1b47061264138c4ac30d75fd1eb44270'";
    private const string Reference = $"{Mark}: '5cf8f73096256a8f31e491e813e4eb8e', 'urn': 'u'";
    private const string Unknown = "'04da6b54-80e4-46f7-96ec-b56ff0331ba9'";

    [Fact]
    public void Plain_Always_IsJson() => IsSentAs(
        "[null, true, 1.5, {}]",
        new([PropertyValue.Null, new(true), new(1.5), new(ImmutableDictionary.Create<string, PropertyValue>())]));

    [Fact]
    public void Secret_InsideAList_IsAMarkedMap() =>
        IsSentAs($"[{{{Secret}, 'value': 'a'}}]", new([new PropertyValue("a").WithSecret(true)]));

    [Fact]
    public void Unknown_Always_IsAFixedText() => IsSentAs(Unknown, PropertyValue.Computed);

    [Fact]
    public void Unknown_ThatIsSecret_StaysBoth() =>
        IsSentAs($"{{{Secret}, 'value': {Unknown}}}", PropertyValue.Computed.WithSecret(true));

    [Fact]
    public void Reference_Always_HasAnIdOnlyForACustomResource()
    {
        IsSentAs($"{{{Reference}}}", To(null));
        IsSentAs($"{{{Reference}, 'id': 'i'}}", To(new("i")));
        IsSentAs($"{{{Reference}, 'id': ''}}", To(PropertyValue.Computed));

        static PropertyValue To(PropertyValue? id) => new(new ResourceReference(new("u"), id, ""));
    }

    [Fact]
    public void Value_WithAnotherMark_IsRefused() =>
        Assert.Throws<NotSupportedException>(() => Parse($"{{{Mark}: 'new'}}").ToBag());

    private static void IsSentAs(string json, PropertyValue value)
    {
        Assert.Equal(Parse(json), new Dictionary<string, PropertyValue> { ["x"] = value }.ToWire());
        Assert.Equal(value, Parse(json).ToBag()["x"]);
    }

    private static Struct Parse(string json) => Struct.Parser.ParseJson($"{{'x': {json}}}".Replace('\'', '"'));
}
