using System.Security.Cryptography;
using System.Text;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Security;

/// <summary>What a password may consist of, wherever it comes from.</summary>
public static class PasswordText
{
    /// <summary>The number of characters below which a password counts as weak.</summary>
    public const int MinLength = 16;

    /// <summary>The word instead of the digests in an ACL line, for a user that needs no password.</summary>
    public const string NoPassword = "nopass";

    /// <summary>Whether redis.conf and connection strings can contain the password.</summary>
    public static bool HasValidCharacters(string password) => password.All(c => c is > ' ' and <= '~' and not ',');

    /// <summary>Why a value of a Secret can't be a password, as a clause; null if it can.</summary>
    public static string? FindFault(string value, bool allowsShort)
    {
        if (value == "")
            return "it is empty";
        if (!HasValidCharacters(value))
            return "it contains a line break, a space, a comma or a character outside printable ASCII";

        var isTooShort = value.Length < MinLength && !allowsShort;
        return isTooShort ? $"it has only {Amounts.Count(value.Length, "character")} instead of {MinLength}" : null;
    }

    /// <summary>The SHA-256 of a password, as Redis writes it.</summary>
    public static string Digest(string password) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(password)));

    /// <summary>The word of an ACL line that accepts this password.</summary>
    public static string ToAclWord(string password) => $"#{Digest(password)}";

    /// <summary>Whether a word of an ACL line lets clients log in.</summary>
    public static bool IsAclWord(string word) => word is ['#', ..] or NoPassword;
}
