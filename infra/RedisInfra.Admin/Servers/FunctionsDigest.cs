using System.Buffers.Binary;
using System.Security.Cryptography;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// A digest of a server's functions, equal at all servers with the same functions. The output of FUNCTION DUMP can't be
/// compared: its footer contains the server's RDB version, and the order of its libraries depends on a hash table.
/// </summary>
internal static class FunctionsDigest
{
    /// <summary>
    /// The digest; "" without functions, for servers before version 7, and if the ACL forbids FUNCTION.
    /// </summary>
    /// <exception cref="FormatException">A library has no name or code.</exception>
    public static string Compute(RespValue reply)
    {
        var libraries = FunctionLibrary.Read(reply);
        if (libraries.Count == 0)
            return "";
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var library in libraries)
        {
            Append(hash, library.Name);
            Append(hash, library.Engine);
            Append(hash, library.Code);
        }
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Adds a string with its length, so that the boundaries between strings affect the digest.</summary>
    private static void Append(IncrementalHash hash, RespValue text)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(length, text.Bytes.Length);
        hash.AppendData(length);
        hash.AppendData(text.Bytes.Span);
    }
}
