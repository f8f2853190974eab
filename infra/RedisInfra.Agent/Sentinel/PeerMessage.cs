using System.Text.Json.Serialization;
using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Agent;

/// <summary>
/// A question of one agent to another, or the answer. It has nothing secret, and is signed with the password of the
/// deployment's administrator. Agents of the previous version still run during an update, so names never change.
/// </summary>
/// <param name="Host">The host name of the sender.</param>
/// <param name="Nonce">Random in a question. The answer repeats it, so an old answer can't be used again.</param>
internal sealed partial record PeerMessage(string Host, string Nonce)
{
    public const int MaxBytes = 16 * 1024;

    /// <summary>In a question: whether the sender has changed, so that the receiver should ask back.</summary>
    public bool HasNews { get; init; }

    public MemberReport? Member { get; init; }

    public SentinelReport? Sentinel { get; init; }

    /// <summary>Null unless the line is a message that was signed with this password.</summary>
    public static PeerMessage? Read(ReadOnlySpan<byte> line, string password) =>
        SignedLine.Read(line, password, PeerJson.Default.PeerMessage);

    public byte[] Write(string password) => SignedLine.Write(this, password, PeerJson.Default.PeerMessage);

    [JsonSourceGenerationOptions(UseStringEnumConverter = true, GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(PeerMessage))]
    private sealed partial class PeerJson : JsonSerializerContext;
}
