using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace RedisInfra.Agent;

/// <summary>What agents send one another: JSON, signed with the password of the deployment's administrator.</summary>
internal static class SignedLine
{
    private const int SignatureBytes = 2 * HMACSHA256.HashSizeInBytes;

    /// <summary>Null unless the line was signed with this password.</summary>
    public static T? Read<T>(ReadOnlySpan<byte> line, string password, JsonTypeInfo<T> type) where T : class =>
        line.Length > SignatureBytes
        && CryptographicOperations.FixedTimeEquals(line[..SignatureBytes], Sign(line[SignatureBytes..], password))
            ? JsonSerializer.Deserialize(line[SignatureBytes..], type) : null;

    public static byte[] Write<T>(T message, string password, JsonTypeInfo<T> type)
    {
        byte[] json = [.. JsonSerializer.SerializeToUtf8Bytes(message, type), (byte)'\n'];
        return [.. Sign(json, password), .. json];
    }

    private static byte[] Sign(ReadOnlySpan<byte> json, string password) =>
        Encoding.ASCII.GetBytes(Convert.ToHexString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(password), json)));
}
