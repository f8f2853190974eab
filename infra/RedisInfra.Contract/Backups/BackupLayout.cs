using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Contract.Backups;

/// <summary>The names and files that the containers of a backup's pod agree on.</summary>
public static class BackupLayout
{
    /// <summary>The agent's command that takes a backup, and then deletes old ones.</summary>
    public const string RunCommand = "backup";

    /// <summary>The agent's command that tests the newest backup, or the one whose id follows.</summary>
    public const string TestCommand = "test-restore";

    /// <summary>The agent's command that tests access to the backup storage, and the encryption key.</summary>
    public const string CheckCommand = "check-target";

    /// <summary>The agent's command whose result is a list of <see cref="BackupRow"/>.</summary>
    public const string ListCommand = "list-backups";

    /// <summary>
    /// The agent's command that sends a backup through a tunnel. Its arguments are the <see
    /// cref="BackupTransfer.Digest"/> of a token and, optionally, the id of a backup.
    /// </summary>
    public const string SendCommand = "send-backup";

    /// <summary>
    /// The agent's command whose result is a <see cref="RestorePlan"/>. Its temporary server has the image and
    /// the modules of the deployment, and stays empty. It connects to no other server.
    /// </summary>
    public const string PlanCommand = "plan-restore";

    /// <summary>The agent's command that restores. Its temporary server must be able to load the files.</summary>
    public const string RestoreCommand = "restore";

    /// <summary>The agent's command that restores <see cref="RestoreRequest.Flushed"/>.</summary>
    public const string UndoFlushCommand = "restore-flushed";

    /// <summary>The agent's command that fails while a backup is held.</summary>
    public const string HoldCommand = "check-holds";

    /// <summary>The agent's command that releases all held backups, or the one whose id follows.</summary>
    public const string ReleaseCommand = "release-backup";

    /// <summary>The agent's command that deletes the backup whose id follows. <see cref="Force"/> may follow.</summary>
    public const string DeleteCommand = "delete-backup";

    /// <summary>
    /// The agent's command that deletes the foreign backups of the fingerprint or cluster that follows.
    /// </summary>
    public const string DeleteForeignCommand = "delete-foreign-backups";

    /// <summary>The argument with which a protected backup is deleted.</summary>
    public const string Force = "force";

    /// <summary>The user that restores.</summary>
    public const string RestoreUser = "redisinfra-restore";

    /// <summary>The file in <see cref="PodLayout.AccessFolder"/> with the password of that user.</summary>
    public const string RestorePassword = "restore";

    /// <summary>The last part of the names of objects for backups.</summary>
    public const string Role = "backup";

    /// <summary>The last part of the names of a restore's Job and its record.</summary>
    public const string RestoreRole = "restore";

    /// <summary>The container of rclone.</summary>
    public const string Rclone = "rclone";

    /// <summary>The container of the temporary server.</summary>
    public const string Server = "server";

    /// <summary>The container of the server into which a test restores.</summary>
    public const string TestServer = "test-server";

    /// <summary>The Unix socket at which the agent sets that server up.</summary>
    public const string TestSocket = $"{PodLayout.RunFolder}/test-server.sock";

    /// <summary>The only address at which that server listens.</summary>
    public const string Loopback = "127.0.0.1";

    /// <summary>The annotation of a CronJob with the seconds after which a success is overdue.</summary>
    public const string OverdueAfter = "redisinfra.io/overdue-after";

    /// <summary>The annotation of a CronJob with the time of a backup from before it existed, or "".</summary>
    public const string FirstBackup = "redisinfra.io/first-backup";

    /// <summary>The agent's environment variable with the <see cref="BackupSettings"/>.</summary>
    public const string Settings = "BACKUP_SETTINGS";

    /// <summary>The user that reads snapshots.</summary>
    public const string User = "redisinfra-backup";

    /// <summary>The file in <see cref="PodLayout.AccessFolder"/> with its password.</summary>
    public const string Password = "backup";

    public const string KeyFolder = "/etc/redisinfra-key";

    /// <summary>The file with the key that encrypts snapshots.</summary>
    public const string Key = $"{KeyFolder}/key";

    /// <summary>The folder for snapshots that are being uploaded or downloaded. All containers mount it.</summary>
    public const string Scratch = "/scratch";

    /// <summary>The volume of that folder.</summary>
    public const string ScratchVolume = "scratch";

    /// <summary>The file that the temporary server loads.</summary>
    public const string Loaded = "dump.rdb";

    /// <summary>The log of the temporary server. Only the log says why the server can't load a file.</summary>
    public const string ServerLog = $"{Scratch}/server.log";

    /// <summary>The Unix socket at which rclone takes commands.</summary>
    public const string RcloneSocket = $"{PodLayout.RunFolder}/rclone.sock";

    /// <summary>
    /// The environment variables for the agent's .NET runtime in a Job. The values that an agent uses beside a server
    /// save memory, but are slow.
    /// </summary>
    public static IReadOnlyList<(string Name, string Value)> Runtime { get; } =
    [
        ("DOTNET_EnableDiagnostics", "0"), ("DOTNET_GCgen0size", "1000000"), ("DOTNET_GCConserveMemory", "0"),
        ("DOTNET_TC_CallCountThreshold", "1e"), ("MALLOC_ARENA_MAX", "1"),
    ];

    /// <summary>
    /// The arguments of rclone. It saves no configuration, and doesn't limit the time of an upload. It would log the
    /// question for a file that doesn't exist as an error, and the Job reports the real errors itself.
    /// </summary>
    public static IReadOnlyList<string> RcloneArguments { get; } =
    [
        "rcd", $"--rc-addr={RcloneSocket}", "--rc-no-auth", "--config=", "--rc-server-read-timeout=0",
        "--rc-server-write-timeout=0", "--log-level=CRITICAL",
    ];

    /// <summary>
    /// The arguments of the temporary server. It is a replica of nobody, because a master would drop the keys and
    /// fields that have expired since the backup, and they couldn't be counted. If a client has asked for a load, the
    /// server only logs a missing module or a corrupt value at the level verbose. It checks the structure of each
    /// value, because the deployment's servers accept a damaged value, and crash when a client reads it.
    /// </summary>
    public static IReadOnlyList<string> ServerArguments { get; } =
    [
        "--port", "0", "--unixsocket", PodLayout.Socket, "--dir", Scratch, "--dbfilename", Loaded, "--save", "",
        "--enable-debug-command", "yes", "--replicaof", NoMaster.Host, NoMaster.Port,
        "--sanitize-dump-payload", "yes", "--logfile", ServerLog, "--loglevel", "verbose",
    ];

    /// <summary>
    /// The arguments of the test server. It saves no files, and the agent gives it the deployment's settings.
    /// </summary>
    public static IReadOnlyList<string> TestServerArguments(int port, BackupTopology topology) =>
    [
        "--bind", Loopback, "--port", $"{port}", "--unixsocket", TestSocket, "--dir", Scratch,
        "--dbfilename", "test-server.rdb", "--save", "",
        "--cluster-enabled", topology == BackupTopology.Cluster ? "yes" : "no",
    ];

    /// <summary>The name of the CronJob that tests the backups of the given CronJob.</summary>
    public static string TestOf(string cronJob) => $"{cronJob}-test";

    /// <summary>The name of the CronJob that fails while one of the given CronJob's backups is held.</summary>
    public static string HoldCheckOf(string cronJob) => $"{cronJob}-hold";
}
