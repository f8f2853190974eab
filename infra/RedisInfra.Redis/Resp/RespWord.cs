using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Resp;

/// <summary>A word of a command, of any kind.</summary>
internal readonly struct RespWord(ReadOnlyMemory<byte> bytes)
{
    public ReadOnlyMemory<byte> Bytes => bytes;

    public static implicit operator RespWord(ReadOnlyMemory<byte> bytes) => new(bytes);

    public static implicit operator RespWord(string text) => new(Encoding.UTF8.GetBytes(text));

    public static implicit operator RespWord(long number) => number.ToString(CultureInfo.InvariantCulture);

    public static implicit operator RespWord(RespValue value) =>
        value.Kind == RespKind.Integer ? value.Integer : new RespWord(value.Bytes);
}
