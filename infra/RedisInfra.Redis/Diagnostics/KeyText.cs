using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace RedisInfra.Redis.Diagnostics;

/// <summary>Formats keys for messages. A name can be a secret, such as the id of a session.</summary>
public static partial class KeyText
{
    private const int MaxBytes = 80;

    /// <summary>A key in quotation marks that no escaped key contains, so that <see cref="Hide"/> finds it.</summary>
    public static string Format(ReadOnlySpan<byte> key) => $"“{Escape(key)}”";

    /// <summary>A key, shortened, with all bytes except plain text as \xHH.</summary>
    public static string Escape(ReadOnlySpan<byte> key)
    {
        var text = new StringBuilder();
        foreach (var value in key[..Math.Min(key.Length, MaxBytes)])
        {
            var isPlain = value is >= 0x20 and < 0x7f and not (byte)'\\';
            if (isPlain)
                text.Append((char)value);
            else
                text.Append(CultureInfo.InvariantCulture, $"\\x{value:x2}");
        }
        return key.Length > MaxBytes ? $"{text}…" : $"{text}";
    }

    /// <summary>Removes the keys from a message, also if it was shortened in the middle of a key.</summary>
    public static string Hide(string message) => Formatted().Replace(message, "(name left out)");

    [GeneratedRegex("“[^”]*”?")]
    private static partial Regex Formatted();
}
