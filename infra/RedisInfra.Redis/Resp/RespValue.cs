using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Resp;

/// <summary>One value of RESP2, or a push of RESP3.</summary>
public readonly struct RespValue
{
    private readonly long _integer;
    private readonly object? _content;

    private RespValue(RespKind kind, long integer, object? content)
    {
        Kind = kind;
        _integer = integer;
        _content = content;
    }

    public RespKind Kind { get; }

    public bool IsError => Kind == RespKind.Error;

    public bool IsNull => Kind == RespKind.Null;

    /// <summary>The bytes of a bulk, simple string or error; empty for others.</summary>
    public ReadOnlyMemory<byte> Bytes => _content as byte[] ?? [];

    /// <summary>The values of an array; empty for others.</summary>
    public IReadOnlyList<RespValue> Items => _content as RespValue[] ?? [];

    /// <summary>The text of a bulk, simple string, error or integer; "" for null.</summary>
    public string Text => Kind == RespKind.Integer
        ? _integer.ToString(CultureInfo.InvariantCulture)
        : Encoding.UTF8.GetString(Bytes.Span);

    /// <summary>The value of an integer, or of a string that holds an integer; 0 otherwise.</summary>
    public long Integer => Kind == RespKind.Integer ? _integer : ParseOrZero(Text);

    /// <summary>An error's first word, which is its code; "" if the value isn't an error.</summary>
    public string ErrorCode => IsError ? Text.Split(' ', 2)[0] : "";

    public static RespValue Null { get; }

    /// <summary>A simple string, error or bulk.</summary>
    public static RespValue Create(RespKind kind, byte[] bytes) => new(kind, 0, bytes);

    public static RespValue Create(long integer) => new(RespKind.Integer, integer, null);

    public static RespValue Create(RespValue[] items) => new(RespKind.Array, 0, items);

    /// <summary>The values of an array, sent without being asked for.</summary>
    public static RespValue Push(RespValue array) => new(RespKind.Push, 0, array._content);

    /// <summary>A bulk string of text.</summary>
    public static RespValue Bulk(string text) => new(RespKind.Bulk, 0, Encoding.UTF8.GetBytes(text));

    /// <summary>The value after a name, in an array of names and values.</summary>
    /// <exception cref="FormatException">It doesn't have that name.</exception>
    public RespValue Field(string name)
    {
        for (var i = 0; i + 1 < Items.Count; i += 2)
        {
            if (Items[i].Text == name)
                return Items[i + 1];
        }
        throw new FormatException($"a reply has no {name}");
    }

    /// <summary>Reads an array of alternating names and values. A later value of the same name wins.</summary>
    public Dictionary<string, string> ToFields()
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i + 1 < Items.Count; i += 2)
            fields[Items[i].Text] = Items[i + 1].Text;
        return fields;
    }

    /// <summary>The kind and, for short strings, the content.</summary>
    public override string ToString() => Kind switch
    {
        RespKind.Null => "(null)",
        RespKind.Array or RespKind.Push => $"(array of {Items.Count})",
        RespKind.Bulk => $"(bulk of {Bytes.Length} bytes)",
        _ => Text,
    };

    private static long ParseOrZero(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : 0;
}

/// <summary>The kinds of RESP2 values.</summary>
public enum RespKind
{
    /// <summary>A null bulk string or array.</summary>
    Null,

    /// <summary><c>+OK</c>.</summary>
    SimpleString,

    /// <summary><c>-ERR …</c>.</summary>
    Error,

    /// <summary><c>:1</c>.</summary>
    Integer,

    /// <summary><c>$…</c>: bytes.</summary>
    Bulk,

    /// <summary><c>*…</c>: values.</summary>
    Array,

    /// <summary><c>&gt;…</c>: a push message of RESP3, which the server sends without a request.</summary>
    Push,
}
