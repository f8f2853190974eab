using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>
/// Reads the progress and the result of a Job from the log of its agent. Unlike a tunnel, the log still has the result
/// when the process that started the Job was killed. A result may have any length.
/// </summary>
internal static class JobLog
{
    /// <summary>The agent's last complete line; null if there is none.</summary>
    /// <param name="readAsync">Reads the given number of lines at the end of the log, or the whole log.</param>
    public static async Task<LogLine?> ReadLastLineAsync(Func<int?, Task<string>> readAsync)
    {
        var tail = await readAsync(1);
        if (tail == "")
            return null;

        // A container runtime stores a long line in parts of 8 or 16 KiB. The kubelet joins the parts, but it counts
        // each of them as a line of the tail. So only the whole log is sure to have the beginning of the last line.
        return ParseLastLine(tail) ?? ParseLastLine(await readAsync(null));
    }

    private static LogLine? ParseLastLine(string log)
    {
        var lines = log.TrimEnd();
        return Document.Read<LogLine>(lines[(lines.LastIndexOf('\n') + 1)..]).Value;
    }
}
