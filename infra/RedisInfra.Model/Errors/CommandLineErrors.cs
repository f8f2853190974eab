using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors of the command <c>redisinfra</c>.</summary>
public static class CommandLineErrors
{
    public static readonly DiagnosticDescriptor PulumiFailed = new(
        "RI6023",
        Text: "A command of the Pulumi CLI has failed, for example because the state is damaged.",
        Cause: "",
        Remedy: "Correct the cause that Pulumi names, and run the command again.");

    public static readonly DiagnosticDescriptor UnknownStack = new(
        "RI6025",
        Text: "No stack is selected, or there is no stack with this name.",
        Cause: "",
        Remedy: "Name a stack, or select it with `redisinfra stack select`. `redisinfra stack init` "
            + "creates a stack.");

    public static readonly DiagnosticDescriptor InvalidOption = new(
        "RI6031",
        Text: "An option or an argument of the command is invalid or missing, or two options exclude each other.",
        Cause: "",
        Remedy: "Correct the command as the message says.");

    public static readonly DiagnosticDescriptor NeedsConfirmation = new(
        "RI6046",
        Text: "The plan needs a confirmation, but there is no terminal to ask at.",
        Cause: "",
        Remedy: "Check the plan, and run the command again at a terminal, or with the option that confirms it.");

    public static readonly DiagnosticDescriptor UnwantedEffect = new(
        "RI6051",
        Text: "The preview shows an effect or a change that an option of the command refuses.",
        Cause: "",
        Remedy: "Nothing was changed. Change the stack file, or remove the option if the effect is intended.");

    public static readonly DiagnosticDescriptor Rename = new(
        "RI6052",
        Text: "A deployment or pool is removed while another of the same kind is created.",
        Cause: "Data doesn't follow a new name, so the new deployment would start empty.",
        Remedy: "Nothing was changed. Keep the old name. In a program, you can change only the Pulumi name: set "
            + "`Name` to the old name, and add a Pulumi alias. To replace a deployment on purpose, first add the new "
            + "one beside it, and remove the old one in a later `up`.");

    public static readonly DiagnosticDescriptor DamagedFiles = new(
        "RI6060",
        Text: "A server can't read its files, because they are damaged.",
        Cause: "The server waits until the files are repaired.",
        Remedy: "Run `redisinfra repair data`.");

    public static readonly DiagnosticDescriptor ServerNotChecked = new(
        "RI6061",
        Text: "The files of a server couldn't be checked.",
        Cause: "",
        Remedy: "Correct the cause that the message names, and run the command again.");

    public static readonly DiagnosticDescriptor FirstUpdateUnfinished = new(
        "RI6062",
        Text: "The servers of the deployment couldn't be checked.",
        Cause: "Its first update hasn't succeeded yet, or its deletion has begun.",
        Remedy: "Run `up` again, which continues the update.");

    public static readonly DiagnosticDescriptor ProgramMissing = new(
        "RI6063",
        Text: "A program that the command needs wasn't found, and couldn't be installed.",
        Cause: "",
        Remedy: "Install the program, and put it on the PATH. For the Pulumi CLI and the lab's Kubernetes, micromamba "
            + "or a mirror is enough: see docs/reference/command-line.md#the-pulumi-cli.");

    public static readonly DiagnosticDescriptor FilesNotLoaded = new(
        "RI6067",
        Text: "The server has ended while it was loading its files.",
        Cause: "No damage was found in the files. They may need more memory, or be from a newer version of the "
            + "server, or from Valkey.",
        Remedy: "Read the server's log. If the image or a setting has changed, roll that change back, and run `up`.");

    public static readonly DiagnosticDescriptor UnknownName = new(
        "RI6070",
        Text: "The command doesn't name exactly one deployment, shard or pod that it can work on.",
        Cause: "",
        Remedy: "Correct the name, or select another stack. `redisinfra status` shows the deployments and their pods.");

    public static readonly DiagnosticDescriptor NoSingleMaster = new(
        "RI6073",
        Text: "`connect` found no master or proxy that is ready, or found several masters.",
        Cause: "",
        Remedy: "Select a pod with `redisinfra connect --pod`, or try again when the master is ready with all its "
            + "sidecars.");

    public static readonly DiagnosticDescriptor InvalidInput = new(
        "RI6074",
        Text: "The input of `connect` has a misplaced quote, or ends inside of MULTI.",
        Cause: "",
        Remedy: "Correct the input, and resend the commands that haven't run.");
}
