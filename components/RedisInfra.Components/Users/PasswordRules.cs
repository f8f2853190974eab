using Pulumi;

namespace RedisInfra.Components;

/// <summary>The rules for declared passwords.</summary>
/// <param name="allowsWeak">The argument AllowWeakPasswords; null if the component doesn't have it.</param>
/// <param name="found">Receives the findings.</param>
internal sealed class PasswordRules(bool? allowsWeak, Violations found)
{
    private const int MinLength = ServerDefaults.MinPasswordLength;
    private const string Guessable = "Redis answers a million guesses a second";

    /// <summary>Checks the password of a default user, which needs no login if it is empty.</summary>
    public void OfDefaultUser(string field, Input<string>? password) => found.CheckSource(password, (value, isInUse) =>
    {
        if (value.Length > 0)
        {
            Check(field, value, isInUse);
        }
        // Also if another resource provides it: an empty value there must not open the servers.
        else if (allowsWeak is not true)
        {
            found.Add(
                "RI2072", $"{field} is empty", "every client could then connect without a password",
                "Leave it out to generate one. If your clients can't log in, set AllowWeakPasswords to true");
        }
    });

    /// <summary>Checks the previous password of a default user.</summary>
    public void OfPrevious(Input<string>? password, Input<string>? previous) => found.CheckSource(
        previous, (value, isInUse) =>
        {
            if (value.Length > 0)
            {
                Check("PreviousPassword", value, isInUse);
                found.Check(password, current => RefuseBoth(current.Length == 0, "is set and Password is empty"));
            }
            else
            {
                RefuseBoth(!isInUse, "is empty");
            }
        });

    /// <summary>Checks any other password. If another resource provides it, it is in use and may be short.</summary>
    public void Check(string field, Input<string>? password) =>
        found.CheckSource(password, (value, isInUse) => Check(field, value, isInUse));

    /// <summary>Warns about the passwords of servers that are only accepted because of AllowWeakPasswords.</summary>
    public void WarnOfServers(Input<string>? password, Input<string>? previous)
    {
        Warn("Password", password, ifEmpty: "read, change and delete all keys");
        Warn("PreviousPassword", previous);
    }

    /// <summary>The same for users.</summary>
    public void WarnOfUsers(string field, IEnumerable<RedisUserArgs> users)
    {
        foreach (var user in users)
        {
            Warn($"{field}[\"{user.Name}\"].Password", user.Password);
            Warn($"{field}[\"{user.Name}\"].PreviousPassword", user.PreviousPassword);
        }
    }

    /// <summary>The same for one password. <paramref name="ifEmpty"/> is what everybody can do without it.</summary>
    public void Warn(string field, Input<string>? password, string? ifEmpty = null) => found.CheckSource(
        allowsWeak is true ? password : null, (value, isInUse) =>
        {
            if (value.Length == 0 && ifEmpty is not null)
            {
                found.Add(
                    "RI2396", $"{field} is empty", $"everybody who reaches the port can {ifEmpty}",
                    "Limit who can connect with Clients, and set a password as soon as they can log in");
            }
            else if (value.Length is > 0 and < MinLength && !isInUse)
            {
                found.Add(
                    "RI2395", $"{field} has {value.Length} characters", Guessable,
                    $"Use one of {MinLength} or more as soon as your clients can");
            }
        });

    private void RefuseBoth(bool isSo, string what)
    {
        if (isSo)
        {
            found.Add(
                "RI2069", $"PreviousPassword {what}", "a user can't have a password and none at the same time",
                "Leave it out. To change without a gap, see docs/how-to/existing-passwords.md");
        }
    }

    private void Check(string field, string value, bool isInUse)
    {
        if (!isInUse && value.Length < MinLength && (allowsWeak is not true || value.Length == 0))
        {
            found.Add(
                "RI2011", $"{field} has {value.Length} characters", $"{Guessable}, so it needs {MinLength} or more",
                "Use a longer password, or leave it out to generate one of 32 characters"
                + (allowsWeak is false && value.Length > 0 ? ". To keep it, set AllowWeakPasswords to true" : ""));
        }

        if (value.Any(c => c is <= ' ' or > '~' or ','))
        {
            found.Add(
                "RI2012", $"{field} contains a space, a comma or a character outside printable ASCII",
                "connection strings and redis.conf can't contain these", "Use other characters");
        }
    }
}
