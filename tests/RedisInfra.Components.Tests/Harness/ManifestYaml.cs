using System.Collections;
using System.Globalization;
using System.Text.Json;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.EventEmitters;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>
/// Writes serialized inputs as YAML: keys in Kubernetes' usual order, then by name; whole numbers as such.
/// </summary>
internal static class ManifestYaml
{
    private static readonly string[] s_first = ["apiVersion", "kind", "metadata", "name", "namespace"];

    private static readonly ISerializer s_serializer = Build(next => new LiteralBlocks(next));

    private static readonly ISerializer s_compact = Build(next => new ShortOnOneLine(new LiteralBlocks(next)));

    /// <summary>All JSON is YAML.</summary>
    private static readonly IDeserializer s_json =
        new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build();

    public static string Write(object value) => Write(s_serializer, Plain(value));

    /// <summary>For comparisons that nobody reads: it is many times faster than YAML.</summary>
    public static string WriteJson(object value) => JsonSerializer.Serialize(Plain(value));

    /// <summary>
    /// For people: what is short takes one line, and JSON in texts is YAML, too. <paramref name="refer"/> gets each
    /// script of several lines, and gives what is written in its place.
    /// </summary>
    public static string WriteCompact(object value, Func<string, string> refer) =>
        Write(s_compact, Compact(Plain(value), "", refer));

    private static string Write(ISerializer serializer, object? value) =>
        serializer.Serialize(value!).Replace("\r\n", "\n");

    private static ISerializer Build(Func<IEventEmitter, IEventEmitter> emitter) => new SerializerBuilder()
        .WithQuotingNecessaryStrings()
        .WithEventEmitter(emitter)
        .DisableAliases()
        .Build();

    private static object? Plain(object? value) => value switch
    {
        null or string or bool => value,
        IDictionary map => Sorted(map),
        IEnumerable list => list.Cast<object?>().Select(Plain).ToList(),
        double number when number == Math.Floor(number) => (long)number,
        IConvertible number => Convert.ToDecimal(number, CultureInfo.InvariantCulture),
        _ => throw new InvalidOperationException($"no YAML for {value.GetType()}"),
    };

    private static Dictionary<string, object?> Sorted(IDictionary map)
    {
        var keys = map.Keys.Cast<string>()
            .OrderBy(key => Array.IndexOf(s_first, key) is var place && place >= 0 ? place : int.MaxValue)
            .ThenBy(key => key, StringComparer.Ordinal);
        var sorted = new Dictionary<string, object?>();
        foreach (var key in keys)
            sorted.Add(key, Plain(map[key]));
        return sorted;
    }

    /// <param name="value">Plain.</param>
    /// <param name="key">What the value is called. A container's command is a script by the container's name.</param>
    /// <param name="refer">Takes scripts away.</param>
    private static object? Compact(object? value, string key, Func<string, string> refer) => value switch
    {
        Dictionary<string, object?> map => map.ToDictionary(pair => pair.Key, pair => Compact(
            pair.Value, pair.Key == "command" ? $"{map.GetValueOrDefault("name")}.sh" : pair.Key, refer)),
        List<object?> list => list.Select(item => Compact(item, key, refer)).ToList(),
        string text when text.Contains('\n') && Path.GetExtension(key) is ".sh" or ".pl" => refer(text),
        string text when text.StartsWith('{') && text.Contains('"') => Plain(s_json.Deserialize(text)),
        _ => value,
    };

    private sealed class LiteralBlocks(IEventEmitter next) : ChainedEventEmitter(next)
    {
        public override void Emit(ScalarEventInfo eventInfo, IEmitter emitter)
        {
            if (eventInfo.Source.Value is string text && text.Contains('\n'))
                eventInfo = new ScalarEventInfo(eventInfo.Source) { Style = ScalarStyle.Literal };
            base.Emit(eventInfo, emitter);
        }
    }

    private sealed class ShortOnOneLine(IEventEmitter next) : ChainedEventEmitter(next)
    {
        public override void Emit(MappingStartEventInfo eventInfo, IEmitter emitter)
        {
            if (IsShort(eventInfo.Source.Value))
                eventInfo.Style = MappingStyle.Flow;
            base.Emit(eventInfo, emitter);
        }

        public override void Emit(SequenceStartEventInfo eventInfo, IEmitter emitter)
        {
            if (IsShort(eventInfo.Source.Value))
                eventInfo.Style = SequenceStyle.Flow;
            base.Emit(eventInfo, emitter);
        }

        private static bool IsShort(object? value) =>
            JsonSerializer.Serialize(value) is { Length: <= 170 } json && !json.Contains("\\n");
    }
}
