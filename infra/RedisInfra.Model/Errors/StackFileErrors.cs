using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors in stack files, and in the inputs of programs in other languages.</summary>
public static class StackFileErrors
{
    public static readonly DiagnosticDescriptor NoProject = new(
        "RI1001",
        Text: "The folder has no Pulumi.yaml.",
        Cause: "",
        Remedy: "Run the command in the project's folder. The commands for an incident also work without a project, "
            + "as in `redisinfra status --namespace NAMESPACE`.");

    public static readonly DiagnosticDescriptor InvalidYaml = new(
        "RI1003",
        Text: "The file isn't valid YAML, or has a key twice.",
        Cause: "",
        Remedy: "Correct the line that the message names, or an earlier line.");

    public static readonly DiagnosticDescriptor UnencryptedPasswords = new(
        "RI1015",
        Text: "A stack file has passwords that aren't encrypted.",
        Cause: "Pulumi also writes such passwords to the stack's history, and to its JSON output.",
        Remedy: "Encrypt each password with `redisinfra config set --secret --path KEY`.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor UnknownKey = new(
        "RI1101",
        Text: "A key is unknown.",
        Cause: "",
        Remedy: "Correct the key or remove it. The message suggests a similar key.");

    public static readonly DiagnosticDescriptor WrongType = new(
        "RI1102",
        Text: "A value has the wrong type.",
        Cause: "",
        Remedy: "Use the type that the message names. Set a password with `redisinfra config set --secret --path`.");

    public static readonly DiagnosticDescriptor NoDeployments = new(
        "RI1111",
        Text: "The stack file doesn't have the key for deployments, redis-infra:redis.",
        Cause: "Without this key, `up` would delete everything.",
        Remedy: "Declare a deployment, or write {} for none.");

    public static readonly DiagnosticDescriptor PasswordSecretUnusable = new(
        "RI1141",
        Text: "The Secret that `passwordSecret` names doesn't exist, lacks the declared key, or has an invalid value.",
        Cause: "",
        Remedy: "Create the Secret, or correct its name or key. If the same program creates it, pass the output with "
            + "its name. To do without the Secret, first set `password` to the password in the binding Secret: a user "
            + "with neither setting gets a new password.");

    public static readonly DiagnosticDescriptor InputNotPlain = new(
        "RI1150",
        Text: "A program in a language other than C# passes a secret, or a value that is unknown in the preview, to "
            + "an input that must be a plain value.",
        Cause: "Such an input decides which resources exist, and is stored and shown in clear text.",
        Remedy: "Pass a plain value, not the output of a resource. In a group or a list, mark only the secret values "
            + "as secrets. See docs/reference/other-languages.md#declare-a-component.");
}
