using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Engine;

/// <summary>A process that has locked a stack in a folder or a bucket.</summary>
internal sealed partial record LockHolder(string User, string Host, int Id, string Since)
{
    /// <summary>Whether the process has certainly ended. That can only be known where it was started.</summary>
    public bool IsDead(StartedProcesses started)
    {
        if (!DateTimeOffset.TryParse(Since, CultureInfo.InvariantCulture, DateTimeStyles.None, out var lockedAt))
            return false;

        var wasStartedHere = Host == Dns.GetHostName() && started.Contains(Id, lockedAt);
        return wasStartedHere && !IsPulumi(Id);
    }

    /// <summary>
    /// Whether an error of the Pulumi CLI names locks, and all of them belong to dead processes. A lock whose line
    /// can't be read may belong to a process that is alive.
    /// </summary>
    public static bool AreAllDead(string errors, StartedProcesses started)
    {
        var holders = In(errors);
        var areAllKnown = errors.Contains($"locked by {holders.Count} lock(s)", StringComparison.Ordinal);
        return holders.Count > 0 && areAllKnown && holders.All(holder => holder.IsDead(started));
    }

    /// <summary>The holders that an error of the Pulumi CLI names.</summary>
    public static IReadOnlyList<LockHolder> In(string errors) =>
    [
        .. Line().Matches(errors).Select(match => match.Groups).Select(groups => new LockHolder(
            groups["user"].Value, groups["host"].Value, int.Parse(groups["id"].Value, CultureInfo.InvariantCulture),
            groups["since"].Value)),
    ];

    public override string ToString() => $"process {Id} of {User} on {Host} since {Since}";

    /// <summary>
    /// Whether a Pulumi process has this id. On Linux the command line is checked, because another program may have
    /// reused the id, and because a killed process has no command line.
    /// </summary>
    private static bool IsPulumi(int id)
    {
        try
        {
            if (OperatingSystem.IsLinux())
                return File.ReadAllText($"/proc/{id}/cmdline").Split('\0')[0].Contains("pulumi");
            using var process = Process.GetProcessById(id);
            return true;
        }
        catch (Exception gone) when (gone is IOException or ArgumentException)
        {
            return false;
        }
    }

    [GeneratedRegex(@": created by (?<user>.*)@(?<host>\S*) \(pid (?<id>\d+)\) at (?<since>\S+)")]
    private static partial Regex Line();
}
