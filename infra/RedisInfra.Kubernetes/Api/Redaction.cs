using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Model.Shared;

namespace RedisInfra.Kubernetes;

/// <summary>Removes a Secret's values from error messages, in which the server quotes what was sent.</summary>
internal static partial class Redaction
{
    public static Func<string, string> For(JsonObject? body)
    {
        if (body is null || (string?)body["kind"] != "Secret")
            return text => text;

        var values = new[] { "data", "stringData" }
            .SelectMany(name => body[name] as JsonObject ?? [])
            .Select(pair => pair.Value is JsonValue v && v.TryGetValue<string>(out var text) ? text : "")
            .SelectMany(text => new[] { text, Decoded(text), Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) })
            .Where(text => text.Length > 0).Distinct().OrderByDescending(text => text.Length)
            .Select(SecretText.Pattern).ToList();
        return text =>
        {
            // A decoder's message quotes the bytes around an error. These are parts of values, so replacing whole
            // values doesn't remove them.
            text = DecoderQuote().Replace(text, "...");
            return values.Aggregate(text, (current, value) => value.Replace(current, SecretText.Mark));
        };
    }

    private static string Decoded(string text)
    {
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length)
            ? Encoding.UTF8.GetString(bytes, 0, length) : "";
    }

    [GeneratedRegex("(, error found in #\\d+ byte of \\.\\.\\.|, bigger context \\.\\.\\.).*", RegexOptions.Singleline)]
    private static partial Regex DecoderQuote();
}
