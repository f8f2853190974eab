using System.Text.Json;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent;

/// <summary>
/// Tries in a test pod whether the members could write to their folders on NFS exports, and looks for the folders that
/// the deployment has left there earlier. It leaves nothing on the exports.
/// </summary>
internal static class NfsTrial
{
    private const string TerminationLog = "/dev/termination-log";

    /// <summary>The most characters of each list in the findings, so that they fit a termination message.</summary>
    private const int MaxListLength = 3000;

    /// <param name="json">An <see cref="ExportTrial"/>.</param>
    /// <returns>The exit code. It is 0 with any findings, so that they can't be mistaken for a crash.</returns>
    public static int Run(string json)
    {
        var findings = Try(JsonSerializer.Deserialize(json, FolderJson.Default.ExportTrial)!, root: "");
        File.WriteAllText(TerminationLog, JsonSerializer.Serialize(findings, FolderJson.Default.ExportFindings));
        return 0;
    }

    /// <param name="trial">What to try.</param>
    /// <param name="root">The folder that contains the mounts; "" in a pod.</param>
    public static ExportFindings Try(ExportTrial trial, string root)
    {
        List<string> faults = [];
        List<string> found = [];
        foreach (var (index, export) in trial.Exports.Index())
        {
            var mount = root + ExportTrial.MountOf(index);
            // A member whose folder doesn't exist yet creates it, for which the export itself must be writable.
            var written = export.Folders.Select(folder => Path.Exists($"{mount}/{folder}") ? folder : "").Distinct();
            foreach (var folder in written)
            {
                if (WhyNotWritable($"{mount}/{folder}") is { } reason)
                    faults.Add($"{export.LocationOf(folder)}: {reason}");
            }

            if (export.Folders.Length > 0)
                found.AddRange(FindOwnFolders(trial, export, mount).Select(export.LocationOf));
        }

        return faults.Count > 0
            ? new(Fitting(faults.Take(Excerpt.MaxRows)), faults.Count, Folders: [])
            : new(Faults: [], FaultCount: 0, Fitting(NameRanges.Join(found)));
    }

    private static string? WhyNotWritable(string folder)
    {
        try
        {
            NfsFolder.WriteTestFile(folder);
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Servers also start on a full export, so that their data can be read.
            if (ErrorNumbers.IsVolumeFull(exception))
                return null;
            return exception.HResult == ErrorNumbers.ReadOnlyFileSystem
                ? "the export is read-only"
                : $"user {SystemCalls.UserId} cannot write to this folder";
        }
    }

    private static IEnumerable<string> FindOwnFolders(ExportTrial trial, DeclaredExport export, string mount)
    {
        foreach (var path in ReadOrNull(() => Directory.GetDirectories(mount, $"{trial.Deployment}*")) ?? [])
        {
            var record = ReadOrNull(() => JsonSerializer.Deserialize(
                File.ReadAllText($"{path}/.redisinfra/owner.json"), FolderJson.Default.FolderRecord));
            if (record?.Owner.Namespace != trial.Namespace || record.Owner.Deployment != trial.Deployment)
                continue;

            var folder = Path.GetFileName(path);
            yield return folder;
            if (!export.IsPerMember || !folder.StartsWith(record.Member, StringComparison.Ordinal))
                continue;

            // The folders of members that aren't declared aren't mounted, so only the record tells of them.
            foreach (var member in record.Members ?? [])
                yield return member + folder[record.Member.Length..];
        }
    }

    /// <summary>An export may also have the folders of other users, which can't be read.</summary>
    private static T? ReadOrNull<T>(Func<T?> read) where T : class
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    private static List<string> Fitting(IEnumerable<string> items)
    {
        var length = 0;
        return [.. items.TakeWhile(item => (length += item.Length) <= MaxListLength)];
    }
}
