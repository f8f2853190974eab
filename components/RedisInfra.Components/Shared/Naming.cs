using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Components;

/// <summary>The rules of Kubernetes for names.</summary>
internal static class Naming
{
    /// <summary>The maximum length of one label of a host name (RFC 1123).</summary>
    public const int MaxLabelLength = 63;

    /// <summary>
    /// The maximum length of a StatefulSet's name. Its pods have the label controller-revision-hash = NAME-HASH of up
    /// to 63 characters, of which the hash and a hyphen take up to 11 (kubernetes #64023).
    /// </summary>
    public const int MaxStatefulSetLength = MaxLabelLength - 11;

    /// <summary>
    /// Whether the text is a valid name of a Service (RFC 1035): lower-case letters, digits and inner hyphens, starting
    /// with a letter.
    /// </summary>
    public static bool IsServiceName(string text) =>
        text.Length is > 0 and <= MaxLabelLength && char.IsAsciiLetterLower(text[0]) && IsLabel(text);

    /// <summary>
    /// Whether the text is a valid name of a namespace (RFC 1123): lower-case letters, digits and inner hyphens.
    /// </summary>
    public static bool IsLabel(string text) =>
        text.Length is > 0 and <= MaxLabelLength
        && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-')
        && text[0] != '-' && text[^1] != '-';

    /// <summary>
    /// The first <paramref name="length"/> hexadecimal digits of the SHA-256 of <paramref name="text"/>.
    /// </summary>
    public static string Digest(string text, int length) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..length];
}
