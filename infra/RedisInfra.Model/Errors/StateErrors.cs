using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about the state of a stack.</summary>
public static class StateErrors
{
    public static readonly DiagnosticDescriptor NotInState = new(
        "RI4703",
        Text: "The deployment exists in the cluster, but isn't in the state of this stack. Nothing was changed.",
        Cause: "",
        Remedy: "Use the stack and the backend that deployed it, or choose another name. If its state is lost, follow "
            + "docs/runbooks/lost-state.md.");

    public static readonly DiagnosticDescriptor CannotAdopt = new(
        "RI4708",
        Text: "A deployment can't be adopted, because it is declared with other shards, members or storage than it "
            + "has, or because the Secret with its passwords is missing.",
        Cause: "",
        Remedy: "Declare what is deployed, and restore a missing Secret: see docs/runbooks/lost-state.md.");

    public static readonly DiagnosticDescriptor StackLocked = new(
        "RI5002",
        Text: "Another process has locked the stack.",
        Cause: "",
        Remedy: "Wait until that run has ended. If it no longer exists, run `redisinfra cancel`.");

    public static readonly DiagnosticDescriptor Unreadable = new(
        "RI5003",
        Text: "A resource in the state of the stack is damaged, or needs a newer version of RedisInfra.",
        Cause: "Without the old declaration, a change that would lose data can't be recognized.",
        Remedy: "Use the version of RedisInfra that has written the state, or adopt the deployment with a new state: "
            + "see docs/runbooks/lost-state.md.");

    public static readonly DiagnosticDescriptor NeedsAdoption = new(
        "RI5004",
        Text: "The state has an object of the deployment under another resource than this version of RedisInfra "
            + "declares it with.",
        Cause: "Pulumi would delete objects that are still declared, together with their former resources.",
        Remedy: "Follow the upgrade steps in CHANGELOG.md, which keep all keys and passwords: see "
            + "docs/reference/compatibility.md#if-up-refuses-the-state.");

    public static readonly DiagnosticDescriptor WrongPassphrase = new(
        "RI5005",
        Text: "The passphrase that encrypts the secrets of the stack is missing or wrong.",
        Cause: "",
        Remedy: "Set PULUMI_CONFIG_PASSPHRASE, or set PULUMI_CONFIG_PASSPHRASE_FILE to a file that has the right "
            + "passphrase.");
}
