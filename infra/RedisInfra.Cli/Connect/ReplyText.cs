using System.Text;
using System.Text.Unicode;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Connect;

/// <summary>Formats replies much as redis-cli does.</summary>
internal static class ReplyText
{
    /// <summary>For programs: each value as it is, and a line end.</summary>
    public static byte[] Raw(RespValue reply) => reply.Kind switch
    {
        RespKind.Array => [.. reply.Items.SelectMany(Raw)],
        RespKind.Integer => Encoding.UTF8.GetBytes($"{reply.Text}\n"),
        _ => [.. reply.Bytes.Span, (byte)'\n'],
    };

    /// <summary>For people. No value can send control sequences to their terminal.</summary>
    public static byte[] Readable(RespValue reply) => Encoding.UTF8.GetBytes(
        // Such as the reply to INFO.
        reply.Kind == RespKind.Bulk && reply.Text.EndsWith('\n')
            ? string.Join('\n', Escaped(reply.Bytes.Span, "").Replace(@"\x0d\x0a", @"\x0a").Split(@"\x0a"))
            : $"{Format(reply)}\n");

    /// <summary>Whether it is an error or contains one, as the reply to EXEC may.</summary>
    public static bool HasError(RespValue reply) => reply.IsError || reply.Items.Any(HasError);

    private static string Format(RespValue reply) => reply.Kind switch
    {
        RespKind.Null => "(nil)",
        RespKind.Integer => $"(integer) {reply.Text}",
        RespKind.Error => $"(error) {Escaped(reply.Bytes.Span, "")}",
        RespKind.SimpleString => Escaped(reply.Bytes.Span, ""),
        RespKind.Bulk => $"\"{Escaped(reply.Bytes.Span, "\"\\")}\"",
        _ when reply.Items.Count == 0 => "(empty array)",
        _ => string.Join('\n', reply.Items.Select((item, index) =>
        {
            var number = $"{index + 1}) ".PadLeft($"{reply.Items.Count}) ".Length);
            return number + Format(item).Replace("\n", "\n".PadRight(number.Length + 1));
        })),
    };

    private static string Escaped(ReadOnlySpan<byte> bytes, string quoted)
    {
        var encoding = Utf8.IsValid(bytes) ? Encoding.UTF8 : Encoding.Latin1;
        return string.Concat(encoding.GetString(bytes).Select(letter =>
            char.IsControl(letter) || (letter > '~' && encoding == Encoding.Latin1)
                ? string.Concat(encoding.GetBytes($"{letter}").Select(one => $@"\x{one:x2}"))
                : quoted.Contains(letter) ? $@"\{letter}" : $"{letter}"));
    }
}
