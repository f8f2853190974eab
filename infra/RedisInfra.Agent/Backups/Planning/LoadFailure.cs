using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// Why the temporary server didn't load a file. Its reply is the same for all reasons, so the reason comes from its
/// log.
/// </summary>
/// <param name="Fault">The kind of reason.</param>
/// <param name="Message">What the server has logged or replied; null if it has stopped without a message.</param>
public sealed record LoadFailure(LoadFault Fault, string? Message)
{
    private const int MaxQuotedLength = 300;

    /// <summary>
    /// The messages in rdb.c and debug.c of Redis and Valkey. The first match counts, because a server also logs "Short
    /// read or OOM" after most other messages.
    /// </summary>
    private static readonly (string Words, LoadFault Fault)[] s_messages =
    [
        ("Can't handle RDB format version", LoadFault.Format),
        ("Wrong signature trying to load", LoadFault.Format),
        ("Can't handle foreign type", LoadFault.Format),
        ("module data I can't load", LoadFault.Module),
        ("Failed loading library, Engine", LoadFault.Module),
        ("configured to handle more than", LoadFault.Databases),
        ("Out Of Memory allocating", LoadFault.Memory),
        ("RDB has duplicated key", LoadFault.Corrupt),
        ("Internal error in RDB reading", LoadFault.Corrupt),
        ("Wrong RDB checksum", LoadFault.Corrupt),
        ("Short read or OOM", LoadFault.Corrupt),
        ("Guru Meditation", LoadFault.Corrupt),
        ("ASSERTION FAILED", LoadFault.Corrupt),
        ("crashed by signal", LoadFault.Corrupt),
    ];

    /// <summary>Parts of the messages that may as well come from a bug of the server, or from a module.</summary>
    private static readonly string[] s_doubts = ["Guru Meditation", "ASSERTION FAILED", "crashed by signal", "module"];

    /// <param name="log">What the server has logged since the load began.</param>
    /// <param name="reply">The server's error; null if it has closed the connection.</param>
    public static LoadFailure Explain(IReadOnlyList<string> log, string? reply)
    {
        foreach (var (words, fault) in s_messages)
        {
            if (log.FirstOrDefault(line => line.Contains(words, StringComparison.Ordinal)) is { } found)
                return new(fault, MessageOf(found));
        }

        // A server logs its own crash. Only the kernel ends it without a word, when it exceeds its memory limit.
        return reply is null ? new(LoadFault.Memory, null) : new(LoadFault.Unknown, reply);
    }

    /// <summary>A line of a server's log without the process, the time and the level, which are six words.</summary>
    public static string MessageOf(string line) => Quote(line.Split(' ', 7)[^1]);

    /// <summary>The finding for a file of a backup that loads, but has fewer keys than its server had.</summary>
    public static Diagnostic LacksKeys(BackupFile file, long keys) => SharedErrors.FileDamaged.At(
        file.Name,
        $"The file has {Amounts.Count(keys)} of {Amounts.Count(file.Keys, "key")}.",
        remedy: "Choose another backup: see docs/runbooks/backups.md#when-a-test-fails.");

    /// <summary>
    /// The finding for a file of a backup if nothing but damage explains the failure; otherwise null. A server logs the
    /// same about a type that it doesn't know as about damage, so it must be able to read the files of their writer.
    /// </summary>
    public Diagnostic? ProofOfDamage(BackupFile file, ServerVersion server)
    {
        if (Fault != LoadFault.Corrupt || Message is null || s_doubts.Any(Message.Contains))
            return null;
        if (file.Server == "" || !server.CanRead(file.WriterVersion()))
            return null;
        return SharedErrors.FileDamaged.At(
            file.Name,
            "The data in the file is corrupt.",
            $"The server said: {Message.TrimEnd('.')}.",
            remedy: "Choose another backup, or remove the damaged key from a copy of the file: see "
                + "docs/runbooks/backups.md#when-a-test-fails.");
    }

    /// <param name="file">The file's name.</param>
    /// <param name="head">The start of the file, which says who wrote it.</param>
    public Diagnostic ToDiagnostic(string file, SnapshotHead head)
    {
        var (text, remedy) = Fault switch
        {
            LoadFault.Format => (
                $"The temporary server doesn't know the format of this file, which is from {WriterOf(head)}.",
                "Set restore.serverImage to an image of that version, or of a newer one."),
            LoadFault.Module => (
                "The file needs a module that the temporary server lacks.",
                "Add it to the deployment's modules. If restore.serverImage is set, that image needs it, too."),
            LoadFault.Databases => (
                "The file has keys in a database that the temporary server lacks.",
                "Restore into a standalone or a Sentinel set, and raise databases in its config."),
            LoadFault.Memory => (
                $"The temporary server has probably run out of memory while it loaded the file.{MemoryOf(head)}",
                "Set restore.serverMemory to more than the keys of the file need."),
            LoadFault.Corrupt => (
                "The file is corrupt.",
                "Choose another backup, or another copy of the file. redis-check-rdb shows where the damage is."),
            _ => ("The temporary server couldn't load the file.", AgentErrors.FileDoesNotLoad.Remedy),
        };
        var cause = Message is null
            ? "The server has stopped without a message, as it does when it is killed at its memory limit."
            : $"The server said: {Message.TrimEnd('.')}.";
        return AgentErrors.FileDoesNotLoad.At(file, text, cause, remedy);
    }

    private static string WriterOf(SnapshotHead head)
    {
        if (head.Fields.TryGetValue("valkey-ver", out var valkey))
            return Quote($"Valkey {valkey} ({head.Signature})");
        if (head.Fields.TryGetValue("redis-ver", out var redis))
            return Quote($"Redis {redis} ({head.Signature})");
        return Quote($"a server that writes {head.Signature}");
    }

    private static string MemoryOf(SnapshotHead head) =>
        long.TryParse(head.Fields.GetValueOrDefault("used-mem"), out var bytes) && bytes > 0
            ? $" The server that wrote the file used {Amounts.Bytes(bytes)}."
            : "";

    /// <summary>The server quotes the file, which may contain anything.</summary>
    private static string Quote(string text) => Excerpt.Printable(text, MaxQuotedLength);
}

/// <summary>The reasons why a server doesn't load an RDB file.</summary>
public enum LoadFault
{
    /// <summary>The server has refused the file, and its log doesn't say why.</summary>
    Unknown,

    /// <summary>The file is from a newer version, or from the other engine.</summary>
    Format,

    /// <summary>The file has data of a module that the server lacks.</summary>
    Module,

    /// <summary>The file has keys in a database that the server lacks.</summary>
    Databases,

    /// <summary>The keys need more memory than the server has.</summary>
    Memory,

    /// <summary>The file's content is invalid.</summary>
    Corrupt,
}
