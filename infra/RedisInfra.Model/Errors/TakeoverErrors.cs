using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about takeovers and aliases.</summary>
public static class TakeoverErrors
{
    public static readonly DiagnosticDescriptor SourceUnusable = new(
        "RI8001",
        Text: "The source isn't found, isn't healthy, refuses the password, is a proxy, is older than Redis 6.2, or "
            + "blocks a command that reads keys.",
        Cause: "",
        Remedy: "Repair the source, or correct takeOver. Name the servers or their Sentinels, not a proxy. You can "
            + "also restore an RDB file of the source: see docs/how-to/restore.md.");

    public static readonly DiagnosticDescriptor SourceCannotPause = new(
        "RI8004",
        Text: "The source blocks a command that pauses, fences or follows it.",
        Cause: "Writes during the switch would be lost.",
        Remedy: "Stop all writers, and set takeOver.writersStopped.");

    public static readonly DiagnosticDescriptor SourceTooBusy = new(
        "RI8008",
        Text: "The keys that change all the time can't be copied within the pause.",
        Cause: "",
        Remedy: "Raise takeOver.maxPause, trim these keys or stop their writers, or run up closer to the servers.");

    public static readonly DiagnosticDescriptor ClientsMustChange = new(
        "RI8009",
        Text: "Clients couldn't go on unchanged after the switch.",
        Cause: "",
        Remedy: "Correct the declaration, or prepare the clients and set takeOver.allowClientChanges.");

    public static readonly DiagnosticDescriptor ServiceNotSwitchable = new(
        "RI8010",
        Text: "The Service of an alias can't be switched. Without a takeover, a Service of others is left as it is, "
            + "and this is a warning.",
        Cause: "",
        Remedy: "Remove the Service from aliases, or see docs/how-to/take-over.md#services.");

    public static readonly DiagnosticDescriptor TargetNotEmpty = new(
        "RI8011",
        Text: "The new servers have keys or clients, or clients may have written to the keys that an interrupted "
            + "copy has left there.",
        Cause: "",
        Remedy: "Take over into a new deployment, or see docs/how-to/take-over.md#an-interrupted-copy.");

    public static readonly DiagnosticDescriptor AlreadyFenced = new(
        "RI8012",
        Text: "A takeover has fenced these servers, so they are neither taken over again nor changed.",
        Cause: "The target of that takeover may have newer keys.",
        Remedy: "Finish that takeover, and use its target instead of these servers.");

    public static readonly DiagnosticDescriptor OtherSource = new(
        "RI8013",
        Text: "The deployment has already taken over another source.",
        Cause: "",
        Remedy: "Remove takeOver, or take the other source over into a new deployment.");

    public static readonly DiagnosticDescriptor CopyStopped = new(
        "RI8014",
        Text: "The copy of the keys has stopped. If it starts again by itself, this is a warning.",
        Cause: "",
        Remedy: "Clients still use the source. Correct the cause, and run up again: it starts a new copy.");

    public static readonly DiagnosticDescriptor SwitchInterrupted = new(
        "RI8015",
        Text: "The switch has stopped half way, so clients may be unable to write.",
        Cause: "",
        Remedy: "Run up again now, with takeOver declared: it finishes the switch. To go back instead, see "
            + "docs/how-to/take-over.md#back-to-the-old-servers.");

    public static readonly DiagnosticDescriptor BothSidesWritable = new(
        "RI8016",
        Text: "The switch was interrupted, and an old master has lost its fence since. Or the Service of an alias "
            + "leads to other servers again.",
        Cause: "Both sides may have new writes.",
        Remedy: "Decide which side to keep: see docs/how-to/take-over.md#if-both-sides-have-writes.");

    public static readonly DiagnosticDescriptor RemovedUnfinished = new(
        "RI8017",
        Text: "A takeover was removed before it had finished.",
        Cause: "",
        Remedy: "Don't use a deployment that has only some of the keys. See "
            + "docs/how-to/take-over.md#back-to-the-old-servers.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor FenceRenewed = new(
        "RI8018",
        Text: "An old server had lost its fence after the switch, and is fenced again.",
        Cause: "Clients that connect to its pod may have written there.",
        Remedy: "Copy these writes to this deployment before you remove the old servers: see "
            + "docs/how-to/delete-data.md#remove-the-old-servers-of-a-takeover.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor OldServerMayReturn = new(
        "RI8019",
        Text: "An old server was unreachable at the switch, or an old StatefulSet couldn't be kept from starting "
            + "pods.",
        Cause: "An old server that starts again has no fence, and takes writes.",
        Remedy: "Make sure that the old servers stay stopped, and remove them soon: see "
            + "docs/how-to/delete-data.md#remove-the-old-servers-of-a-takeover.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor FenceNotLifted = new(
        "RI8020",
        Text: "The fence of an old server couldn't be lifted, so that server may refuse writes. This is a warning, "
            + "unless the takeover is given up.",
        Cause: "",
        Remedy: "Make the old servers reachable, and run the command again. If they are gone for good, see "
            + "docs/how-to/take-over.md#a-fence-that-cant-be-lifted.");

    public static readonly DiagnosticDescriptor ClientsStayBehind = new(
        "RI8026",
        Text: "Clients still send commands to the old cluster after the switch, and get CLUSTERDOWN.",
        Cause: "",
        Remedy: "Restart these clients, with the address of this deployment or of one of its aliases: see "
            + "docs/explanation/takeover.md#clients-that-stay-at-an-old-cluster.",
        Severity.Warning);
}
