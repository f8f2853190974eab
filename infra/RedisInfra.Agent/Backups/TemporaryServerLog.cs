using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The log of the <see cref="TemporaryServer"/>.</summary>
internal static class TemporaryServerLog
{
    private const int QuotedWarnings = 2;

    private static string LogFile => JobPod.PathOf(BackupLayout.ServerLog);

    /// <summary>Forgets the lines so far. The server opens the file again for each line.</summary>
    public static void Clear() => File.Delete(LogFile);

    /// <summary>The finding for a file that the server has just failed to load.</summary>
    /// <param name="file">The file as its manifest describes it.</param>
    /// <param name="path">The file on the scratch volume.</param>
    /// <param name="server">The server's version.</param>
    /// <param name="failure">The failure of <see cref="TemporaryServer.LoadAsync"/>.</param>
    public static Diagnostic ExplainLoad(BackupFile file, string path, ServerVersion server, Exception failure)
    {
        var reply = failure is RedisConnectionException ? null : failure.Message;
        var explained = LoadFailure.Explain(Read(), reply);
        using var copy = File.OpenRead(path);
        return explained.ProofOfDamage(file, server) ?? explained.ToDiagnostic(file.Name, SnapshotHead.Read(copy));
    }

    /// <summary>The finding for a server that doesn't start. Its container's own log is empty.</summary>
    public static Diagnostic ExplainStart(Exception failure)
    {
        var warnings = Read().Where(line => line.Contains(" # ", StringComparison.Ordinal));
        var messages = warnings.TakeLast(QuotedWarnings).Select(LoadFailure.MessageOf).DefaultIfEmpty(failure.Message);
        return SharedErrors.JobFailed.At(
            "the temporary server", $"The server doesn't start: {Amounts.Clauses(messages).TrimEnd('.')}.");
    }

    private static string[] Read() => JobPod.Files.Read(LogFile)?.Split('\n') ?? [];
}
