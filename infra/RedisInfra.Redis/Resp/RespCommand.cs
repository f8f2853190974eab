using System.Buffers.Text;
using System.Text;

namespace RedisInfra.Redis.Resp;

/// <summary>
/// A command, encoded once. Its name is for messages; its arguments may be secrets and are never shown.
/// </summary>
public sealed class RespCommand
{
    private const int NameBytes = 96;

    private static readonly string[] s_containers = ["CLUSTER", "CONFIG", "FUNCTION", "CLIENT", "ACL", "MEMORY"];

    private RespCommand(byte[] encoded) => Encoded = encoded;

    /// <summary>The first word, or two words for commands that have subcommands: <c>CLUSTER NODES</c>.</summary>
    /// <remarks>
    /// The name is decoded from the bytes on demand, because it is needed for few of the commands that copy keys.
    /// </remarks>
    public string Name => field ??= ReadName();

    /// <summary>The bytes as they are sent.</summary>
    internal byte[] Encoded { get; }

    /// <summary>The number of replies: 1, unless this is a whole pipeline.</summary>
    internal int Replies { get; private init; } = 1;

    /// <summary>What is sent after <see cref="Encoded"/>; null if that is the whole command.</summary>
    internal (StreamedWord Word, byte[] Encoded)? Rest { get; private init; }

    /// <summary>A command of strings.</summary>
    public static RespCommand Create(params ReadOnlySpan<string> words)
    {
        var arguments = new ReadOnlyMemory<byte>[words.Length];
        for (var i = 0; i < words.Length; i++)
            arguments[i] = Encoding.UTF8.GetBytes(words[i]);
        return Encode(arguments);
    }

    /// <summary>A command whose last argument is binary.</summary>
    public static RespCommand OfBinary(IEnumerable<string> words, ReadOnlyMemory<byte> last) =>
        Encode([.. words.Select(word => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(word)), last]);

    /// <summary>A command of strings and then binary arguments, such as keys.</summary>
    public static RespCommand OfBinary(IReadOnlyList<string> words, IEnumerable<ReadOnlyMemory<byte>> rest) =>
        Encode([.. words.Select(word => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(word)), .. rest]);

    /// <summary>
    /// Wraps commands in MULTI and EXEC, so that they run completely or not at all, even if this process is killed
    /// while it sends them. The last reply holds the replies to the commands, including errors.
    /// </summary>
    public static IReadOnlyList<RespCommand> Transaction(IEnumerable<RespCommand> commands) =>
        [Create("MULTI"), .. commands, Create("EXEC")];

    public override string ToString() => Name;

    /// <summary>A command of strings, numbers, bytes and parts of replies.</summary>
    internal static RespCommand FromWords(params ReadOnlySpan<RespWord> words)
    {
        var arguments = new ReadOnlyMemory<byte>[words.Length];
        for (var i = 0; i < words.Length; i++)
            arguments[i] = words[i].Bytes;
        return Encode(arguments);
    }

    /// <summary>Several commands that are encoded already. Each gets its own reply.</summary>
    internal static RespCommand FromPipeline(byte[] encoded, int commands) => new(encoded) { Replies = commands };

    /// <summary>A command whose last word but one is streamed. It can't be part of a pipeline.</summary>
    internal static RespCommand FromWords(ReadOnlySpan<RespWord> first, StreamedWord streamed, RespWord last)
    {
        var head = $"*{first.Length + 2}\r\n";
        return new([.. Ascii(head), .. WithoutCount(FromWords(first)), .. Ascii($"${streamed.Bytes}\r\n")])
        {
            Rest = (streamed, WithoutCount(FromWords(last))),
        };

        static byte[] Ascii(string text) => Encoding.ASCII.GetBytes(text);

        static byte[] WithoutCount(RespCommand words) => words.Encoded[Array.IndexOf(words.Encoded, (byte)'$')..];
    }

    private string ReadName()
    {
        var lines = Encoding.UTF8.GetString(Encoded, 0, Math.Min(Encoded.Length, NameBytes)).ToUpperInvariant()
            .Split("\r\n");

        // The first line has the number of words, and each word follows a line with its length.
        var hasSubcommand = lines.Length > 4 && s_containers.Contains(lines[2]);
        return hasSubcommand ? $"{lines[2]} {lines[4]}" : lines[2];
    }

    private static RespCommand Encode(ReadOnlyMemory<byte>[] arguments)
    {
        if (arguments.Length == 0)
            throw new ArgumentException("a command has at least one word", nameof(arguments));
        var size = HeadBytes(arguments.Length);
        foreach (var argument in arguments)
            size += HeadBytes(argument.Length) + argument.Length + 2;
        var encoded = new byte[size];
        var rest = Head(encoded, '*', arguments.Length);
        foreach (var argument in arguments)
        {
            rest = Head(rest, '$', argument.Length);
            argument.Span.CopyTo(rest);
            rest = EndLine(rest[argument.Length..]);
        }

        return new RespCommand(encoded);

        // A RESP header has a type byte, the digits of a number, and CRLF.
        static int HeadBytes(int number) => number < 10 ? 4 : 1 + HeadBytes(number / 10);
    }

    /// <returns>The rest of the buffer after the header.</returns>
    private static Span<byte> Head(Span<byte> room, char type, int number)
    {
        room[0] = (byte)type;
        Utf8Formatter.TryFormat(number, room[1..], out var digits);
        return EndLine(room[(1 + digits)..]);
    }

    private static Span<byte> EndLine(Span<byte> room)
    {
        "\r\n"u8.CopyTo(room);
        return room[2..];
    }
}
