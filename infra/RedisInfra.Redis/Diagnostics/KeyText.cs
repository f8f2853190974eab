using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Diagnostics;

/// <summary>Formats keys for messages.</summary>
internal static class KeyText
{
    private const int MaxBytes = 80;

    /// <summary>A key, shortened, with all bytes except plain text as \xHH.</summary>
    public static string Format(ReadOnlySpan<byte> key)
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
}
