using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about takeovers and aliases.</summary>
public static class TakeoverErrors
{
    public static readonly DiagnosticDescriptor SourceUnusable = new(
        "RI8001",
        Text: "The source, which is the Redis to take over, isn't found, isn't healthy, refuses the password, is a "
            + "proxy, is older than Redis 6.2, or blocks a command that reads keys.",
        Cause: "",
        Remedy: "Repair the source, or correct `takeover`. Name the servers or their Sentinels, not a proxy. You can "
            + "also restore an RDB file of the source: see docs/how-to/restore.md#plain-rdb-files.");

    public static readonly DiagnosticDescriptor SourceCannotPause = new(
        "RI8004",
        Text: "The source blocks a command that the takeover needs to pause writes, to refuse writes, or to track "
            + "changed keys.",
        Cause: "Writes during the switch would be lost.",
        Remedy: "Stop all writers, and set takeover.writersStopped.");

    public static readonly DiagnosticDescriptor SourceTooBusy = new(
        "RI8008",
        Text: "Some keys change constantly, and can't be copied within the time for which writes may be paused.",
        Cause: "",
        Remedy: "Raise takeover.maxPause, trim these keys or stop their writers, or run up closer to the servers.");

    public static readonly DiagnosticDescriptor ClientsMustChange = new(
        "RI8009",
        Text: "Some clients would stop working after the switch to the new servers, unless they are changed.",
        Cause: "",
        Remedy: "Correct the declaration, or prepare the clients and set takeover.allowClientChanges.");

    public static readonly DiagnosticDescriptor ServiceNotSwitchable = new(
        "RI8010",
        Text: "The Service of an alias can't be switched. Without a takeover, a Service that belongs to something "
            + "else is left as it is, and this is a warning.",
        Cause: "",
        Remedy: "Remove the Service from serviceAliases, or see docs/reference/takeover-sources.md#services.");

    public static readonly DiagnosticDescriptor TargetNotEmpty = new(
        "RI8011",
        Text: "The new servers have keys or clients, or clients may have written to the keys that an interrupted "
            + "copy has left there.",
        Cause: "",
        Remedy: "Take over into a new deployment, or see docs/runbooks/takeover.md#an-interrupted-copy.");

    public static readonly DiagnosticDescriptor AlreadyFenced = new(
        "RI8012",
        Text: "A takeover has fenced these servers, so they refuse writes, and can't be changed or taken over again.",
        Cause: "The target of that takeover may have newer keys.",
        Remedy: "Don't lift the fence yourself. The status of that target names the next step, and `up` completes an "
            + "interrupted takeover.");

    public static readonly DiagnosticDescriptor OtherSource = new(
        "RI8013",
        Text: "The deployment has already taken over another source.",
        Cause: "",
        Remedy: "Remove `takeover`, or take the other source over into a new deployment.");

    public static readonly DiagnosticDescriptor CopyStopped = new(
        "RI8014",
        Text: "The copy of the keys has stopped. If it starts again by itself, this is a warning.",
        Cause: "",
        Remedy: "Clients still use the source. Correct the cause, and run up again: it starts a new copy.");

    public static readonly DiagnosticDescriptor SwitchInterrupted = new(
        "RI8015",
        Text: "The switch of the clients to the new servers has stopped halfway, so clients may be unable to write.",
        Cause: "",
        Remedy: "Run up again now, with `takeover` declared: it finishes the switch. To go back instead, see "
            + "docs/runbooks/takeover.md#back-to-the-old-servers.");

    public static readonly DiagnosticDescriptor BothSidesWritable = new(
        "RI8016",
        Text: "The switch was interrupted, and an old master has since lost the fence that made it refuse writes. Or "
            + "the Service of an alias leads to other servers again.",
        Cause: "Both sides may have new writes.",
        Remedy: "Decide which side to keep: see docs/runbooks/takeover.md#if-both-sides-have-writes.");

    public static readonly DiagnosticDescriptor RemovedUnfinished = new(
        "RI8017",
        Text: "A takeover was removed before it had finished.",
        Cause: "",
        Remedy: "Don't use a deployment that has only some of the keys. See "
            + "docs/runbooks/takeover.md#back-to-the-old-servers.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor FenceRenewed = new(
        "RI8018",
        Text: "An old server was accepting writes again after the switch, and has now been fenced to refuse them.",
        Cause: "Clients that connect to its pod may have written there.",
        Remedy: "If you need these writes, save them before you remove the old servers: see "
            + "docs/runbooks/takeover.md#if-both-sides-have-writes.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor OldServerMayReturn = new(
        "RI8019",
        Text: "An old server is unreachable, or an old workload couldn't be stopped.",
        Cause: "An old server that starts again may have no fence, and take writes.",
        Remedy: "Correct the cause, and run up again: see docs/runbooks/takeover.md#the-old-pods.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor FenceNotLifted = new(
        "RI8020",
        Text: "The fence of an old server couldn't be lifted, so that server may refuse writes. This is a warning, "
            + "unless the takeover is given up.",
        Cause: "",
        Remedy: "Make the old servers reachable, and run the command again. If they are gone for good, see "
            + "docs/runbooks/takeover.md#an-old-server-stays-fenced.");

    public static readonly DiagnosticDescriptor ClientsStayBehind = new(
        "RI8026",
        Text: "Clients still send commands to fenced servers after a switch or a rollback, and get errors.",
        Cause: "",
        Remedy: "Restart these clients, with the address of one of the switched Services.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NextStep = new(
        "RI8030",
        Text: "A takeover has steps left. The message names the next one.",
        Cause: "",
        Remedy: "See docs/how-to/take-over.md.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor SwitchUndone = new(
        "RI8031",
        Text: "After a takeover has switched the clients, old pods run, old servers take writes again, or a Service "
            + "was changed or deleted.",
        Cause: "Clients may write to the old servers or be unable to connect, and old Sentinels may disturb "
            + "failovers.",
        Remedy: "Run `redisinfra up`, which repairs the Services, fences and stops the old servers, and keeps their "
            + "data.");

    public static readonly DiagnosticDescriptor CannotStop = new(
        "RI8033",
        Text: "Kubernetes refuses a change that stops an old workload after a takeover has switched the clients.",
        Cause: "",
        Remedy: "Add the missing RBAC permission, or exempt the old pods from the admission policy: see "
            + "docs/reference/takeover-sources.md#permissions.");

    public static readonly DiagnosticDescriptor RemovedWithStoppedPods = new(
        "RI8034",
        Text: "The setting `takeover`, or its whole deployment, is being removed while the old pods are still stopped.",
        Cause: "The takeover's record is kept, because only that record can make the old servers work again.",
        Remedy: "First remove the old installation, or run `redisinfra takeover rollback NAME`. Then run the command "
            + "again: see docs/how-to/take-over.md#clean-up.");

    public static readonly DiagnosticDescriptor RollbackImpossible = new(
        "RI8035",
        Text: "The takeover can't be rolled back, because the old servers or their keys are gone, or the old servers "
            + "don't start.",
        Cause: "",
        Remedy: "Nothing was changed. See docs/runbooks/takeover.md#back-to-the-old-servers.");

    public static readonly DiagnosticDescriptor RollbackInterrupted = new(
        "RI8036",
        Text: "The rollback has stopped half way, so clients may be unable to write.",
        Cause: "",
        Remedy: "Run `redisinfra takeover rollback NAME` again now.");

    public static readonly DiagnosticDescriptor RolledBack = new(
        "RI8037",
        Text: "The takeover is rolled back: clients use the old servers, and the deployment is fenced.",
        Cause: "",
        Remedy: "Only the deployment has the writes since the switch. Save those that you need, and then take the "
            + "deployment out of the stack: see docs/runbooks/takeover.md#back-to-the-old-servers.");

    public static readonly DiagnosticDescriptor RolloutSuspended = new(
        "RI8040",
        Text: "The pod template of this old workload has changed, and its rollout stays suspended after the rollback.",
        Cause: "The pods have no PVC, so new pods would start without any keys.",
        Remedy: "Revert the template before you apply the release again: see "
            + "docs/runbooks/takeover.md#back-to-the-old-servers.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor FormerPodsRun = new(
        "RI8041",
        Text: "The Service of an alias was switched away from other servers, which still accept writes.",
        Cause: "Clients that are still connected to these servers go on writing there.",
        Remedy: "Restart the clients now: see docs/runbooks/takeover.md#after-the-clean-up.",
        Severity.Warning);
}
