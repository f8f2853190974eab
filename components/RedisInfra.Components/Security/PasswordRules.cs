using Pulumi;
using RedisInfra.Contract.Security;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for declared passwords.</summary>
/// <param name="allowsWeak">The argument AllowWeakPasswords; null if the component doesn't have it.</param>
/// <param name="violations">Receives the findings.</param>
internal sealed class PasswordRules(bool? allowsWeak, Violations violations)
{
    private const int MinLength = PasswordText.MinLength;

    /// <summary>Checks the password of a default user. An empty password means that clients don't log in.</summary>
    public void OfDefaultUser(string field, Input<string>? password) =>
        violations.CheckSource(password, (value, isInUse) =>
    {
        if (value.Length > 0)
        {
            Check(field, value, isInUse);
        }
        // This also applies if another resource provides the password: an empty value there must not open the servers.
        else if (allowsWeak is not true)
        {
            violations.Add(
                ArgumentErrors.WeakPassword, field, "The password is empty.",
                "Every client could connect without a password.",
                "Leave the password out to generate one. If your clients can't log in, set `AllowWeakPasswords` to "
                + "true.");
        }
    });

    /// <summary>Checks the previous password of a default user.</summary>
    public void OfPrevious(Input<string>? password, Input<string>? previous) => violations.CheckSource(
        previous, (value, isInUse) =>
        {
            if (value.Length > 0)
            {
                Check("PreviousPassword", value, isInUse);
                violations.Check(password, current =>
                {
                    if (current.Length == 0)
                        RefusePrevious("A previous password is set, but `Password` is empty.");
                });
            }
            else if (!isInUse)
            {
                RefusePrevious("The previous password is empty.");
            }
        });

    /// <summary>
    /// Checks any other password. A password from another resource counts as already in use, and may be short.
    /// </summary>
    public void Check(string field, Input<string>? password) =>
        violations.CheckSource(password, (value, isInUse) => Check(field, value, isInUse));

    /// <summary>Warns about the passwords of servers that are only accepted because of AllowWeakPasswords.</summary>
    public void WarnOfServers(Input<string>? password, Input<string>? previous)
    {
        Warn("Password", password, ifEmpty: "read, change and delete all keys");
        Warn("PreviousPassword", previous);
    }

    /// <summary>Warns about the weak passwords of declared users.</summary>
    public void WarnOfUsers(string field, IEnumerable<RedisUserArgs> users)
    {
        foreach (var user in users)
        {
            Warn($"{field}[\"{user.Name}\"].Password", user.Password);
            Warn($"{field}[\"{user.Name}\"].PreviousPassword", user.PreviousPassword);
        }
    }

    /// <summary>
    /// Warns about one password. <paramref name="ifEmpty"/> is what everybody can do if the password is empty; with
    /// null, an empty password gives no warning.
    /// </summary>
    public void Warn(string field, Input<string>? password, string? ifEmpty = null) => violations.CheckSource(
        allowsWeak is true ? password : null, (value, isInUse) =>
        {
            if (value.Length == 0 && ifEmpty is not null)
            {
                violations.Add(
                    ArgumentErrors.ShortPassword, field,
                    "The password is empty.",
                    $"Everybody who reaches the port can {ifEmpty}.",
                    remedy: "Limit who can connect with `Clients`, and set a password as soon as the clients can "
                        + "log in. See docs/how-to/secure.md#short-or-empty-passwords.");
            }
            else if (value.Length is > 0 and < MinLength && !isInUse)
            {
                violations.Add(ArgumentErrors.ShortPassword, field, $"The password has only {Length(value)}.");
            }
        });

    private static string Length(string password) => Amounts.Count(password.Length, "character");

    private void RefusePrevious(string text) => violations.Add(
        ArgumentErrors.Conflict, "PreviousPassword", text, "A user can't have a password and none at the same time.",
        "Leave `PreviousPassword` out. To change the password without a gap, see "
        + Docs.Link("docs/how-to/secure.md#short-or-empty-passwords."));

    private void Check(string field, string value, bool isInUse)
    {
        var isShort = !isInUse && value.Length < MinLength;
        var isAllowed = allowsWeak is true && value.Length > 0;
        if (isShort && !isAllowed)
        {
            var remedy = $"Use {MinLength} or more characters, or leave the password out to generate one.";
            if (allowsWeak is false && value.Length > 0)
                remedy += " To keep this password, set `AllowWeakPasswords` to true.";
            violations.Add(ArgumentErrors.WeakPassword, field, $"The password has {Length(value)}.", remedy: remedy);
        }

        if (!PasswordText.HasValidCharacters(value))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, field,
                "The password contains a space, a comma or a character outside printable ASCII.",
                "Connection strings and redis.conf can't contain these characters.", "Use other characters.");
        }
    }
}
