using System.Text;
using System.Text.Unicode;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Connect;

/// <summary>Formats replies much as redis-cli does.</summary>
internal static class ReplyText
{
    /// <summary>Formats a reply for programs: each value unchanged, followed by a line break.</summary>
    public static byte[] Raw(RespValue reply) => reply.Kind switch
    {
        RespKind.Array => [.. reply.Items.SelectMany(Raw)],
        RespKind.Integer => Encoding.UTF8.GetBytes($"{reply.Text}\n"),
        _ => [.. reply.Bytes.Span, (byte)'\n'],
    };

    /// <summary>
    /// Formats a reply for people. Values are escaped, so that they can't send control sequences to the terminal.
    /// </summary>
    public static byte[] Readable(RespValue reply)
    {
        // A string of several lines, such as the reply to INFO, keeps its line breaks.
        var hasLines = reply.Kind == RespKind.Bulk && reply.Text.EndsWith('\n');
        if (!hasLines)
            return Encoding.UTF8.GetBytes($"{Format(reply)}\n");

        var escaped = Escaped(reply.Bytes.Span, "");
        return Encoding.UTF8.GetBytes(escaped.Replace(@"\x0d\x0a", @"\x0a").Replace(@"\x0a", "\n"));
    }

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
        return string.Concat(encoding.GetString(bytes).Select(Escape));

        string Escape(char letter)
        {
            var isBinary = letter > '~' && encoding == Encoding.Latin1;
            if (char.IsControl(letter) || isBinary)
                return string.Concat(encoding.GetBytes($"{letter}").Select(value => $@"\x{value:x2}"));
            return quoted.Contains(letter) ? $@"\{letter}" : $"{letter}";
        }
    }
}
