using RedisInfra.Contract.Security;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Security;

/// <summary>The values of a Secret that an update has applied.</summary>
/// <param name="Current">The value that applications get.</param>
/// <param name="Earlier">The values that are still accepted, with spaces between, the newest first.</param>
public sealed record AppliedPasswords(string Current, string Earlier = "")
{
    /// <summary>Returns the type's name, so that no password is printed.</summary>
    public override string ToString() => nameof(AppliedPasswords);
}

/// <param name="Passwords">Null if the update can't go on.</param>
/// <param name="Finding">The reason for that, or a warning; null if there is nothing to say.</param>
public sealed record ExistingPasswordPlan(AppliedPasswords? Passwords, Diagnostic? Finding = null);

/// <summary>Decides which values of a <c>passwordSecret</c> an update applies. Pure.</summary>
public static class ExistingPasswordPlanner
{
    /// <param name="where">The Secret in messages.</param>
    /// <param name="last">The declaration and the result of the last update; null if there was none.</param>
    /// <param name="value">What the Secret has now; null if the Secret or its key doesn't exist.</param>
    public static ExistingPasswordPlan Plan(
        string where, ExistingPasswordSpec spec, (ExistingPasswordSpec Spec, AppliedPasswords Passwords)? last,
        string? value)
    {
        var isSameKey = last?.Spec.Secret == spec.Secret && last?.Spec.Key == spec.Key;
        var isSameRevision = last?.Spec.Revision == spec.Revision;
        var applied = last?.Passwords;

        // The first value is one that clients use already, so refusing it would help nobody.
        var isInUse = !isSameKey || value == applied?.Current;
        if (FindFault(where, spec.Key, value, spec.AllowsShort || isInUse) is { } fault)
        {
            // After a leak, a new revision must not be used up while the leaked password stays the current one.
            if (!isSameKey || !isSameRevision)
                return new(Passwords: null, fault);

            // The update may be a repair, which must not wait for a Secret of somebody else.
            return new(applied, fault with { Severity = Severity.Warning, Cause = "The password stays as it is." });
        }

        var keepsEarlier = spec.KeepsEarlier && isSameRevision;
        string[] earlier = keepsEarlier ? [applied!.Current, .. applied.Earlier.Split(' ')] : [];
        var kept = earlier.Except([value!, ""]).Take(PasswordSource.MaxKept);
        var passwords = new AppliedPasswords(value!, string.Join(' ', kept));
        if (value!.Length >= PasswordText.MinLength)
            return new(passwords);
        var text = $"The password has only {Amounts.Count(value.Length, "character")}.";
        return new(passwords, ArgumentErrors.ShortPassword.At(where, text));
    }

    /// <summary>Why the value can't be used; null if it can.</summary>
    public static Diagnostic? FindFault(string where, string key, string? value, bool allowsShort)
    {
        if (value is null)
        {
            return StackFileErrors.PasswordSecretUnusable.At(
                where, $"The Secret that `passwordSecret` names doesn't exist, or has no key \"{key}\".");
        }

        return PasswordText.FindFault(value, allowsShort) is { } fault
            ? StackFileErrors.PasswordSecretUnusable.At(
                where, $"The value of the key \"{key}\" can't be a password, because {fault}.",
                remedy: "Correct the value in the Secret.")
            : null;
    }
}
