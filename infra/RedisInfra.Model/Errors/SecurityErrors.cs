using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about the users, passwords, certificates and settings of running servers.</summary>
public static class SecurityErrors
{
    public static readonly DiagnosticDescriptor ChangeNotConfirmed = new(
        "RI4641",
        Text: "A running pod hasn't checked or confirmed new users, certificates or settings, so the change has "
            + "stopped. Old passwords may still work.",
        Cause: "",
        Remedy: "Find out why the pod hasn't confirmed the change. Running up again continues. If up must repair the "
            + "pod, roll back this change first.");

    public static readonly DiagnosticDescriptor ChangeRejected = new(
        "RI4642",
        Text: "Redis refuses the rules of an ACL user, a certificate or a setting.",
        Cause: "",
        Remedy: "Correct what Redis refuses, or roll back the change, and run up again.");

    public static readonly DiagnosticDescriptor ManualChange = new(
        "RI4644",
        Text: "A user or a setting was changed by hand in a running server.",
        Cause: "The next up reverts that.",
        Remedy: "To keep the change, declare it in config or in users.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ManualChangeKept = new(
        "RI4645",
        Text: "The setting maxmemory, maxmemory-policy or appendonly was changed by hand in a running server.",
        Cause: "Reverting that could lose keys, so up leaves it.",
        Remedy: "Declare the new value before the next restart, which uses the declared value.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor CaExpires = new(
        "RI4646",
        Text: "The CA of a deployment expires within a year, or before a new certificate would. Once it has expired, "
            + "this is an error.",
        Cause: "No certificate is valid after its CA has expired.",
        Remedy: "To replace the CA, set tls.nextRevision to a new string, run up, and restart the applications. Then "
            + "set tls.revision to that string, and run up again.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor PasswordRotated = new(
        "RI4647",
        Text: "The value of a `passwordSecret` has changed since the last update.",
        Cause: "",
        Remedy: "Run redisinfra up, which gives the new password to the deployment and its binding Secrets.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor SeveralPasswords = new(
        "RI4648",
        Text: "A user with a `passwordSecret` still accepts earlier passwords.",
        Cause: "",
        Remedy: "When all applications use the new password, set `passwordSecret.revision` to a new string, remove "
            + "any `previousPassword`, and run up.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor CommandDenied = new(
        "RI4649",
        Text: "An application has sent a command that the ACL rules of its user don't allow.",
        Cause: "",
        Remedy: "If the application needs the command, and you trust it, add the command to the user's rules: see "
            + "docs/how-to/secure.md#users.",
        Severity.Warning);
}
