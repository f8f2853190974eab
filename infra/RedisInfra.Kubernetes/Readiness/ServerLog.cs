using System.Text.RegularExpressions;
using RedisInfra.Model.Pods;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Removes the data of clients from the log of a Redis or Valkey server, or of twemproxy. Pure.</summary>
public static partial class ServerLog
{
    /// <summary>The text in place of what was removed.</summary>
    public const string Mark = "[removed]";

    /// <summary>
    /// Keeps only the cause and the stack trace of a crash report, because its other parts have the arguments of
    /// commands and raw memory. Other lines end where they begin to quote, such as a malformed request.
    /// </summary>
    /// <param name="container">The container that has written the log. Only a server's log is changed.</param>
    /// <param name="log">The log, or its end, which may begin inside a crash report.</param>
    public static string WithoutData(string container, string log)
    {
        if (container is not (ServerContainers.Redis or ServerContainers.Sentinel or "nutcracker"))
            return log;

        var lines = log.Split('\n');
        var isInReport = lines.FirstOrDefault(ReportHeading().IsMatch)?.Contains("REPORT START") is false;
        List<string> kept = [];
        foreach (var line in lines)
        {
            if (ReportHeading().IsMatch(line))
            {
                isInReport = !line.Contains("REPORT END");
                if (line.Contains("BUG REPORT"))
                    kept.Add(line);
            }
            else if (CauseOrFrame().IsMatch(line))
            {
                kept.Add(line);
            }
            else if (!isInReport)
            {
                kept.Add(Data().Replace(line, Mark));
            }
        }

        return string.Join('\n', kept);
    }

    /// <summary>The first line of a crash report, its last line, or the title of one of its sections.</summary>
    [GeneratedRegex(@"^(=== \w+ BUG REPORT (START|END)\b|------ [A-Z ]+ ------$)")]
    private static partial Regex ReportHeading();

    [GeneratedRegex("""
        ^\d+:[A-Z][^#]*\ \#\ (
            (Redis|valkey|Valkey)\ \S+\ crashed\ by\ signal: | ===\ ASSERTION\ FAILED | ==>\ \w+\.c:\d+\ |
            Out\ Of\ Memory\ allocating )
        | ^[\w/.:*\[\]\ -]+\([\w.+]*\)\ ?\[0x[0-9a-f]+\]$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex CauseOrFrame();

    /// <summary>
    /// An argument of a command, a line of a hex dump, or a quotation. Only three quotations are known to be no data:
    /// a directive that the server has refused, the name of a command, and the name of one of the server's files.
    /// </summary>
    [GeneratedRegex("""
        (
            argv\[\d+\]
            | ^[0-9a-f]{8}[ ]{2}
            | (?<!\w|>>>\ |command\ ) (?!'[\w./-]+\.(rdb|aof|manifest|conf|so)') ['"]
        ).*
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Data();
}
