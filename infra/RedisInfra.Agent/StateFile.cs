using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Tls;
using RedisInfra.Model.Twemproxy.Proxies;

namespace RedisInfra.Agent;

/// <summary>What an agent leaves for the next one in its pod, in memory.</summary>
[JsonSourceGenerationOptions(UseStringEnumConverter = true, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ServerState))]
[JsonSerializable(typeof(ProxyState))]
[JsonSerializable(typeof(CertificateRotation))]
internal sealed partial class StateFile : JsonSerializerContext
{
    private static readonly string s_path = Pod.PathOf($"{PodLayout.RunFolder}/agent.json");

    /// <summary>Null in a new pod.</summary>
    public static T? Read<T>(JsonTypeInfo<T> type) where T : class =>
        Pod.Read(s_path) is { } text ? JsonSerializer.Deserialize(text, type) : null;

    public static void Write<T>(T state, JsonTypeInfo<T> type) =>
        Pod.Write(s_path, JsonSerializer.Serialize(state, type));
}
