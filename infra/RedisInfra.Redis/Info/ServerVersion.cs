using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Redis.Info;

/// <summary>A server's product and minor version.</summary>
/// <param name="IsValkey">Whether it is Valkey.</param>
/// <param name="Major">The first number; 0 if there is none.</param>
/// <param name="Minor">The second number; 0 if there is none.</param>
public sealed partial record ServerVersion(bool IsValkey, int Major, int Minor)
{
    private const string Valkey = "valkey ";

    /// <summary>The last common format of Redis and Valkey, and the first of Valkey's own.</summary>
    private const int CommonFormat = 11, FirstOfValkey = 80;

    /// <summary>The format (RDB_VERSION) of its files, of what it sends to replicas, and of the keys that it moves.
    /// </summary>
    public int Format => IsValkey ? IsAtLeast(9) ? FirstOfValkey : CommonFormat : (Major, Minor) switch
    {
        ( < 5, _) => 8,
        ( < 7, _) => 9,
        (7, < 2) => 10,
        (7, < 4) => CommonFormat,
        (7, _) or (8, < 6) => 12,
        (8, < 8) => 13,
        _ => 14,
    };

    /// <summary>Whether it is newer than the versions whose formats are known.</summary>
    private bool IsLater => IsValkey ? IsAtLeast(9, 2) : IsAtLeast(8, 9);

    /// <summary>Reads a version such as "8.6.3" or "valkey 9.1.2".</summary>
    public static ServerVersion Parse(string text)
    {
        var isValkey = text.StartsWith(Valkey, StringComparison.Ordinal);
        var parts = (isValkey ? text[Valkey.Length..] : text).Split('.');
        return new ServerVersion(isValkey, Number(parts, 0), Number(parts, 1));
    }

    /// <summary>The text for <see cref="Parse"/>; "" if the server doesn't say. Valkey reports a redis_version, too.
    /// </summary>
    public static string TextOf(InfoText info) =>
        info.Text("valkey_version") is { Length: > 0 } valkey ? Valkey + valkey : info.Text("redis_version");

    /// <summary>The version that the name of an image suggests; null if it has no product or no minor version.
    /// </summary>
    public static ServerVersion? OfImage(string image) => ProductAndTag().Match(image) is { Success: true } match
        ? Parse(match.Groups["version"].Value) with { IsValkey = match.Groups["product"].Value == "valkey" } : null;

    /// <summary>Whether it is this version or a newer one.</summary>
    public bool IsAtLeast(int major, int minor = 0) => Major > major || (Major == major && Minor >= minor);

    /// <summary>Whether it can read the files of <paramref name="writer"/>, be its replica, and take its keys.
    /// </summary>
    public bool CanRead(ServerVersion writer) => writer.Format <= Format && (IsValkey == writer.IsValkey
        ? !writer.IsLater || IsAtLeast(writer.Major, writer.Minor) : writer.Format <= CommonFormat);

    /// <summary>"Redis 7.4".</summary>
    public override string ToString() => $"{(IsValkey ? "Valkey" : "Redis")} {Major}.{Minor}";

    private static int Number(string[] parts, int at) =>
        at < parts.Length && int.TryParse(parts[at], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    [GeneratedRegex(@"(?:^|/)(?<product>redis|valkey):v?(?<version>[0-9]+\.[0-9]+)[^/]*$")]
    private static partial Regex ProductAndTag();
}
