using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Adapters;

/// <summary>
/// Tries in a test pod whether the members could write to their folders on NFS exports, and looks for the folders that
/// the deployment has left there earlier. It leaves nothing on the exports.
/// </summary>
internal static class NfsTrial
{
    /// <summary>The most characters of each list in the findings, so that they fit a termination message.</summary>
    private const int MaxListLength = 1800;

    /// <param name="json">An <see cref="ExportTrial"/>.</param>
    /// <returns>The exit code. It is 0 with any findings, so that they can't be mistaken for a crash.</returns>
    public static int Run(string json)
    {
        var findings = Try(Document.Read<ExportTrial>(json).OrFail("the list of exports")!, root: "");
        File.WriteAllText(PodLayout.TerminationLog, Document.Write(findings));
        return 0;
    }

    /// <param name="trial">What to try.</param>
    /// <param name="root">The folder that contains the mounts; "" in a pod.</param>
    public static ExportFindings Try(ExportTrial trial, string root)
    {
        List<string> faults = [];
        List<string> own = [];
        List<string> foreign = [];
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

            if (export.Folders.IsEmpty)
                continue;
            foreach (var (folder, record) in FindUsedFolders(mount, trial.Owner.Deployment))
            {
                if (record?.Owner == trial.Owner)
                    own.AddRange(FoldersKnownTo(record, folder, export).Select(export.LocationOf));
                else
                    foreign.Add(export.LocationOf(folder));
            }
        }

        if (faults.Count > 0)
            return new(Fitting(faults.Take(Excerpt.MaxRows)), faults.Count, Folders: []);
        return new(Faults: [], FaultCount: 0, Fitting(NameRanges.Join(own)))
        {
            ForeignFolders = Fitting(NameRanges.Join(foreign)),
        };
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

    /// <summary>The folders that may be meant for members and aren't empty, each with its owner's record.</summary>
    private static IEnumerable<(string Folder, FolderRecord? Record)> FindUsedFolders(string mount, string deployment)
    {
        foreach (var path in ReadOrNull(() => Directory.GetDirectories(mount, $"{deployment}*")) ?? [])
        {
            if (ReadOrNull(() => Directory.GetFileSystemEntries(path)) is [])
                continue;
            var text = ReadOrNull(() => File.ReadAllText($"{path}/.redisinfra/owner.json"));
            yield return (Path.GetFileName(path), Document.Read<FolderRecord>(text).Value);
        }
    }

    /// <summary>
    /// With an export for each member, the folders of members that aren't declared aren't mounted, so only the record
    /// tells of them.
    /// </summary>
    private static IEnumerable<string> FoldersKnownTo(FolderRecord record, string folder, DeclaredExport export)
    {
        if (!export.IsPerMember || !folder.StartsWith(record.Member, StringComparison.Ordinal))
            return [folder];
        var suffix = folder[record.Member.Length..];
        return [folder, .. (record.Members ?? []).Select(member => member + suffix)];
    }

    /// <summary>An export may also have the folders of other users, which can't be read.</summary>
    private static T? ReadOrNull<T>(Func<T?> read) where T : class
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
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
