using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Errors;

/// <summary>
/// The errors that the agent reports, and that other code reports or recognizes too. They are part of the agent, so a
/// changed sentence restarts all pods.
/// </summary>
public static class SharedErrors
{
    public static readonly DiagnosticDescriptor ExportNotWritable = new(
        "RI2611",
        Text: "A test pod or an init container can't write to a member's folder on an NFS export.",
        Cause: "",
        Remedy: "On the NFS server, export the folder with rw. Make the pod's user the owner of the folder, or let the "
            + "export squash all users to its owner.");

    public static readonly DiagnosticDescriptor RecordUnusable = new(
        "RI5010",
        Text: "A record that this step depends on is lost, is damaged, or is from a newer version of RedisInfra.",
        Cause: "",
        Remedy: "Use the newest version of RedisInfra that was used for this deployment. The message says how to go "
            + "on without the record.");

    public static readonly DiagnosticDescriptor NoConsistentSnapshot = new(
        "RI7001",
        Text: "The backup couldn't take the snapshots of all shards at the same moment.",
        Cause: "",
        Remedy: "Nothing was stored or deleted. Check the deployment with status. Wait for a slot migration or a "
            + "failover, or finish it with up, and run the backup again.");

    public static readonly DiagnosticDescriptor WrongKey = new(
        "RI7003",
        Text: "A backup is encrypted and there is no key, or its signature doesn't match the key.",
        Cause: "",
        Remedy: "Set encryptionSecretName to the Secret with the key of these backups, or use another folder for a new "
            + "key. If the key is right, choose another backup, and find out who can write to the target.");

    public static readonly DiagnosticDescriptor NoUsableBackup = new(
        "RI7004",
        Text: "The backup doesn't exist or can't be read, or the latest backup has failed its test or could "
            + "belong to several deployments.",
        Cause: "",
        Remedy: "Check the target and the folder, set the id of a backup, or take a backup.");

    public static readonly DiagnosticDescriptor JobFailed = new(
        "RI7006",
        Text: "A Job for a backup or a restore has failed, or can't start.",
        Cause: "",
        Remedy: "Correct the cause, and run the command again.");

    public static readonly DiagnosticDescriptor NotSigned = new(
        "RI7008",
        Text: "An encryption key is declared, and a backup isn't signed.",
        Cause: "Anybody who can write to the target may have created it.",
        Remedy: "Choose a signed backup, or take a new one. For backups from before the key, see "
            + "docs/runbooks/backups.md#foreign-backups.");

    public static readonly DiagnosticDescriptor FileDamaged = new(
        "RI7017",
        Text: "A file of a backup is missing, is damaged or lacks keys, or its download broke off.",
        Cause: "",
        Remedy: "Repeat a failed download, or the upload of a plain RDB file. Otherwise choose another backup: see "
            + "docs/runbooks/backups.md#when-a-test-fails.");

    public static readonly DiagnosticDescriptor KeysDoNotFit = new(
        "RI7018",
        Text: "The keys of a restore or a takeover need more memory, more databases, a module or a newer version "
            + "than the deployment has.",
        Cause: "",
        Remedy: "Declare servers with the memory, the databases, the version and the modules of the old servers.");

    public static readonly DiagnosticDescriptor RestoreStopped = new(
        "RI7025",
        Text: "A restore has stopped before it finished.",
        Cause: "",
        Remedy: "Correct the cause. Running the same command again continues the restore.");

    public static readonly DiagnosticDescriptor ServersHaveKeys = new(
        "RI7030",
        Text: "The servers for a restore already have keys.",
        Cause: "The setting restore only fills a deployment that has no keys.",
        Remedy: "Remove restore to go on with the keys that the servers have. To add keys that they have lost, run "
            + "redisinfra restore NAME afterwards.");

    public static readonly DiagnosticDescriptor RestoreUnfinished = new(
        "RI7033",
        Text: "A restore hasn't finished, so keys may be missing. Until it has, no backup is taken, and up moves no "
            + "keys.",
        Cause: "",
        Remedy: "Run redisinfra restore NAME to continue it, or up if the setting restore has started it. To give it "
            + "up, run redisinfra restore NAME --abandon.");

    public static readonly DiagnosticDescriptor KeysDropped = new(
        "RI7040",
        Text: "Over half of the keys without a TTL in a shard or a database have disappeared between two backups.",
        Cause: "The last backup before the drop is kept and reported until it is released, even after a restore.",
        Remedy: "To get the keys back, see docs/runbooks/backups.md#when-keys-disappear.");

    public static readonly DiagnosticDescriptor HoldCheckFailed = new(
        "RI7041",
        Text: "The last check for held backups has failed, and has left no report.",
        Cause: "Either keys have disappeared between two backups, or the target or a new backup couldn't be read.",
        Remedy: "Run redisinfra backup run: it takes a backup, and names the held backups.");

    public static readonly DiagnosticDescriptor BackupKeyChanged = new(
        "RI7050",
        Text: "The encryption key of the backups was changed, added or removed, and `keyFingerprint` doesn't confirm "
            + "that.",
        Cause: "No backup is taken, because your saved copy of the key might not decrypt it.",
        Remedy: "Put the previous key back. If the change is intended, see docs/runbooks/backups.md#rotate-the-key.");

    public static readonly DiagnosticDescriptor Flushed = new(
        "RI7060",
        Text: "A server or a database was flushed within the last day. In status, this is only a note.",
        Cause: "",
        Remedy: "If that was an accident, run redisinfra restore NAME, which lists what can bring the keys back.");

    public static readonly DiagnosticDescriptor NothingRestored = new(
        "RI7061",
        Text: "This run of the restore has written no key.",
        Cause: "",
        Remedy: "Correct the cause, and run the same command again.");

    public static readonly DiagnosticDescriptor NoSuchShard = new(
        "RI7062",
        Text: "A restore names a shard or a database that the deployment doesn't have, or databases that have no keys "
            + "in the backup.",
        Cause: "",
        Remedy: "Correct the shards or the databases. Both are numbered from 0.");

    public static readonly DiagnosticDescriptor RetentionFailing = new(
        "RI7092",
        Text: "Expired backups couldn't be deleted, so the target fills up. For one or two backups, this is a "
            + "warning.",
        Cause: "",
        Remedy: "Allow the Jobs to delete in the target, or raise the setting keep, so that backups only expire "
            + "after the bucket's object lock has ended. The next backup tries again.");

    public static readonly DiagnosticDescriptor BackupsUnreadable = new(
        "RI7093",
        Text: "Backups in the target can't be read, so retention never deletes them.",
        Cause: "",
        Remedy: "Run redisinfra backup list for the reasons, and see docs/runbooks/backups.md#unreadable-backups.",
        Severity.Warning);
}
