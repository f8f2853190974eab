using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Model.SentinelSets;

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
    public static PeerMessage? Read(ReadOnlySpan<byte> line, string password)
    {
        const int Length = 2 * HMACSHA256.HashSizeInBytes;
        return line.Length > Length
            && CryptographicOperations.FixedTimeEquals(line[..Length], Sign(line[Length..], password))
            ? JsonSerializer.Deserialize(line[Length..], PeerJson.Default.PeerMessage) : null;
    }

    public byte[] Write(string password)
    {
        byte[] json = [.. JsonSerializer.SerializeToUtf8Bytes(this, PeerJson.Default.PeerMessage), (byte)'\n'];
        return [.. Sign(json, password), .. json];
    }

    private static byte[] Sign(ReadOnlySpan<byte> json, string password) =>
        Encoding.ASCII.GetBytes(Convert.ToHexString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(password), json)));

    [JsonSourceGenerationOptions(UseStringEnumConverter = true, GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(PeerMessage))]
    private sealed partial class PeerJson : JsonSerializerContext;
}
