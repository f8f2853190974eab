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
    private const string RedisPrefix = "redis ";

    /// <summary>The last format that Redis and Valkey have in common.</summary>
    private const int CommonFormat = 11;

    private const int FirstValkeyFormat = 80;

    /// <summary>
    /// In Valkey 9.0 and 9.1, a client hangs for good if its pipeline of more than 16 kB is held back by a pause
    /// (valkey-io/valkey, pull request 4531).
    /// </summary>
    public bool HangsPausedPipelines => this is { IsValkey: true, Major: 9, Minor: <= 1 };

    /// <summary>The format (RDB_VERSION) of the server's files, full synchronizations and dumps.</summary>
    public int Format => IsValkey ? ValkeyFormat : RedisFormat;

    private int ValkeyFormat => IsAtLeast(9) ? FirstValkeyFormat : CommonFormat;

    private int RedisFormat => (Major, Minor) switch
    {
        ( < 5, _) => 8,
        ( < 7, _) => 9,
        (7, < 2) => 10,
        (7, < 4) => CommonFormat,
        (7, _) or (8, < 6) => 12,
        (8, < 8) => 13,
        _ => 14,
    };

    /// <summary>Whether this version is newer than those whose formats are known.</summary>
    private bool HasUnknownFormat => IsValkey ? IsAtLeast(9, 2) : IsAtLeast(8, 9);

    /// <summary>Reads a version such as "8.6.3", "redis 8.6.3" or "valkey 9.1.2".</summary>
    public static ServerVersion Parse(string text)
    {
        var isValkey = text.StartsWith(Valkey, StringComparison.Ordinal);
        var number = isValkey ? text[Valkey.Length..] : text.Replace(RedisPrefix, "", StringComparison.Ordinal);
        var parts = number.Split('.');
        return new ServerVersion(isValkey, Number(parts, 0), Number(parts, 1));
    }

    /// <summary>Reads the version from the section "server" of INFO.</summary>
    public static ServerVersion Of(InfoText info) => Parse(TextOf(info));

    /// <summary>The text for <see cref="Parse"/>; "" if the server doesn't say. Valkey reports a redis_version, too.
    /// </summary>
    public static string TextOf(InfoText info) =>
        info.Text("valkey_version") is { Length: > 0 } valkey ? Valkey + valkey : info.Text("redis_version");

    /// <summary>Like <see cref="TextOf"/>, but always with the product: "redis 8.6.3".</summary>
    public static string FullTextOf(InfoText info) =>
        info.Text("valkey_version") == "" ? RedisPrefix + TextOf(info) : TextOf(info);

    /// <summary>The version that an image's name suggests; null if it has no product or no minor version.</summary>
    public static ServerVersion? OfImage(string image)
    {
        var match = ProductAndTag().Match(image);
        if (!match.Success)
            return null;
        return Parse(match.Groups["version"].Value) with { IsValkey = match.Groups["product"].Value == "valkey" };
    }

    /// <summary>Whether it is this version or a newer one.</summary>
    public bool IsAtLeast(int major, int minor = 0) => Major > major || (Major == major && Minor >= minor);

    /// <summary>Whether this version can read the writer's files, be its replica, and take its keys.</summary>
    public bool CanRead(ServerVersion writer)
    {
        if (writer.Format > Format)
            return false;
        if (writer.IsValkey != IsValkey)
            return writer.Format <= CommonFormat;
        return !writer.HasUnknownFormat || IsAtLeast(writer.Major, writer.Minor);
    }

    /// <summary>"Redis 7.4".</summary>
    public override string ToString() => $"{(IsValkey ? "Valkey" : "Redis")} {Major}.{Minor}";

    private static int Number(string[] parts, int at) =>
        at < parts.Length && int.TryParse(parts[at], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    [GeneratedRegex(@"(?:^|/)(?<product>redis|valkey):v?(?<version>[0-9]+\.[0-9]+)[^/]*$")]
    private static partial Regex ProductAndTag();
}
