using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Errors;

/// <summary>The errors that only the agent reports, in Jobs and init containers.</summary>
public static class AgentErrors
{
    public static readonly DiagnosticDescriptor ExportFull = new(
        "RI2613",
        Text: "An init container reports that the NFS export is full, or that its quota is used up.",
        Cause: "The server starts anyway, so that its data can be read.",
        Remedy: "Free some space on the NFS server.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor TargetUnusable = new(
        "RI7002",
        Text: "The target of the backups can't be used.",
        Cause: "",
        Remedy: "Check that the bucket or the volume exists and has room, and check the credentials and the encryption "
            + "key.");

    public static readonly DiagnosticDescriptor TestRestoreFailed = new(
        "RI7005",
        Text: "A test restore has found that a backup is damaged.",
        Cause: "",
        Remedy: "Don't rely on this backup. Take a new backup, and test it. If that is damaged too, see "
            + "docs/runbooks/backups.md#when-a-test-fails.");

    public static readonly DiagnosticDescriptor LibraryConflict = new(
        "RI7022",
        Text: "Two files have different code for one library of functions, or the servers can't load a library.",
        Cause: "All masters need the same functions.",
        Remedy: "Load the version that you want on all masters with FUNCTION LOAD, and try again. The restore keeps "
            + "that version.");

    public static readonly DiagnosticDescriptor FileDoesNotLoad = new(
        "RI7023",
        Text: "The temporary server of a restore can't load a file. The message says whether the file is corrupt, has "
            + "a newer format, or needs a module, more databases or more memory.",
        Cause: "",
        Remedy: "Set restore.serverImage to an image with the version and the modules that wrote the file, and "
            + "restore.serverMemory to the memory of its keys. If the file is corrupt, choose another one.");

    public static readonly DiagnosticDescriptor LatestAfterDrop = new(
        "RI7042",
        Text: "A restore asks for the latest backup, but keys had disappeared before that backup was taken.",
        Cause: "",
        Remedy: "Set the id of a backup: the held backup has the keys from before the drop.");

    public static readonly DiagnosticDescriptor NotHeld = new(
        "RI7043",
        Text: "The backup that should be released isn't held.",
        Cause: "",
        Remedy: "Find the held backups with redisinfra backup list.");

    public static readonly DiagnosticDescriptor BackupProtected = new(
        "RI7044",
        Text: "A backup isn't deleted, because it is held, is the newest usable or tested backup, belongs to another "
            + "deployment, is used by an unfinished restore, or may still be being stored.",
        Cause: "",
        Remedy: "Choose another backup, or see docs/runbooks/backups.md#delete-a-backup.");

    public static readonly DiagnosticDescriptor NoRoomForBackup = new(
        "RI7045",
        Text: "A backup couldn't be stored, and the retention rules allow none of the existing backups to be deleted "
            + "to make room.",
        Cause: "",
        Remedy: "If the target is full, give it more room.");

    public static readonly DiagnosticDescriptor EarlierBackups = new(
        "RI7046",
        Text: "Backups are declared for a folder that already has backups with keys from a deployment of this name.",
        Cause: "New servers only get these keys from a restore.",
        Remedy: "If you need the keys, and no restore is running, see docs/how-to/restore.md.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ForeignBackupsNotDeleted = new(
        "RI7052",
        Text: "The backups of an earlier encryption key or of another Kubernetes cluster can't be deleted. Either "
            + "there are no such backups, a backup is held, or the deployment doesn't yet have a tested backup of "
            + "its own that contains their keys.",
        Cause: "",
        Remedy: "See redisinfra backup list, and docs/runbooks/backups.md#foreign-backups.");

    public static readonly DiagnosticDescriptor KeyTooLarge = new(
        "RI7070",
        Text: "A key of a restore is too large for a limit of its server.",
        Cause: "Arrays, the keys of modules, and single elements of other keys can't be sent in pieces.",
        Remedy: "Raise the setting that the message names, run up, and try again. You can lower it after the restore.");

    public static readonly DiagnosticDescriptor BackupDoesNotFit = new(
        "RI7076",
        Text: "A test restore has found that a backup can't be restored into the deployment as it is declared now.",
        Cause: "No damage was found, so nothing was recorded, and the backup is kept like any other.",
        Remedy: "If the deployment has changed since this backup, take a new backup, and test it. Otherwise declare "
            + "the memory, the databases and the modules that the keys need, and load the same functions on all "
            + "masters.");

    public static readonly DiagnosticDescriptor TestUnfinished = new(
        "RI7077",
        Text: "A test restore hasn't finished, for a reason that may have nothing to do with the backup.",
        Cause: "Nothing was recorded, so an earlier result stays.",
        Remedy: "Correct the cause, and run redisinfra backup verify. If a server has closed the connection, kubectl "
            + "describe pod shows whether its container ran out of memory.");

    public static readonly DiagnosticDescriptor ScratchFull = new(
        "RI7082",
        Text: "A Job has stopped, because its snapshots don't fit into its scratch space, or would fill the disk of "
            + "its node.",
        Cause: "",
        Remedy: "Set scratchSize, so that Jobs get a PVC that is large enough for the snapshots of all shards.");

    public static readonly DiagnosticDescriptor CertificateRefused = new(
        "RI7090",
        Text: "The TLS certificate of the target is from an unknown CA, has expired, or is for another host name.",
        Cause: "",
        Remedy: "For an S3 server with its own CA, set caSecretName of the target to a Secret that has this CA "
            + "in ca.crt.");
}
