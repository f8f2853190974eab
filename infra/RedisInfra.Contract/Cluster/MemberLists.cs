using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace RedisInfra.Contract.Cluster;

/// <summary>The JSON files that a component writes for the agents of a cluster.</summary>
public static partial class MemberLists
{
    /// <summary>The file with the declared members.</summary>
    public static string Write(IEnumerable<ListedMember> members) =>
        JsonSerializer.Serialize([.. members], ListJson.Default.ListedMemberArray);

    /// <summary>The file with the addresses for external clients.</summary>
    public static string Write(IEnumerable<ExternalAddress> addresses) =>
        JsonSerializer.Serialize([.. addresses], ListJson.Default.ExternalAddressArray);

    /// <summary>Reads the declared members.</summary>
    /// <exception cref="IOException">The file is malformed.</exception>
    public static IReadOnlyList<ListedMember> ReadMembers(string json) =>
        Read(json, ListJson.Default.ListedMemberArray);

    /// <summary>Reads the addresses for external clients. The file is empty if there are none.</summary>
    /// <exception cref="IOException">The file is malformed.</exception>
    public static IReadOnlyList<ExternalAddress> ReadAddresses(string json) =>
        json == "" ? [] : Read(json, ListJson.Default.ExternalAddressArray);

    /// <summary>
    /// A malformed list counts as unreadable. If it counted as empty, a member wouldn't ask any of its peers.
    /// </summary>
    private static T[] Read<T>(string json, JsonTypeInfo<T[]> type)
    {
        try
        {
            return JsonSerializer.Deserialize(json, type) ?? throw new JsonException("The list is null.");
        }
        catch (JsonException exception)
        {
            throw new IOException($"A list of members is malformed: {exception.Message}", exception);
        }
    }

    // The agent avoids reflection, which would cost it memory.
    [JsonSourceGenerationOptions(
        PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        WriteIndented = true, NewLine = "\n", GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(ListedMember[]))]
    [JsonSerializable(typeof(ExternalAddress[]))]
    private sealed partial class ListJson : JsonSerializerContext;
}
