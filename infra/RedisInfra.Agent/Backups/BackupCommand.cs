using RedisInfra.Agent.Adapters;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups;

/// <summary>The agent as the main container of a Job.</summary>
internal static class BackupCommand
{
    private const int MaxReasonLength = 600;

    private static HoldReport? s_holds;

    /// <summary>The pod of the Job. Its commands aren't simulated, so they use the real pod.</summary>
    public static Pod JobPod => CurrentPod.Instance;

    /// <summary>Runs work that uses the backup storage.</summary>
    /// <inheritdoc cref="RunAsync(Func{BackupSettings, Task})" path="/returns"/>
    public static Task<int> RunAsync(Func<BackupSettings, BackupStore, Task> work) => RunAsync(async settings =>
    {
        var key = JobKey.Read(settings);
        settings = settings with { KeyFingerprint = key?.Signer.Fingerprint };
        using var rclone = new Rclone(settings.Place);
        await rclone.CheckCertificateAsync(settings);
        await work(settings, new BackupStore(settings, rclone, key));
    });

    /// <returns>The exit code. The last line of the log says what was done, or why not.</returns>
    public static async Task<int> RunAsync(Func<BackupSettings, Task> work)
    {
        try
        {
            var settings = Document.Read<BackupSettings>(JobPod.Variable(BackupLayout.Settings)).OrRefuse(
                BackupLayout.Settings, "The Job's configuration", "run redisinfra up --refresh to write it again");
            await work(settings!);
            return 0;
        }
        catch (DiagnosticException failure)
        {
            var decision = failure is UnreachableException ? LogLine.Unreachable : LogLine.Fail;
            JobPod.Log.Write(decision, failure.Message, failure.Diagnostics);
            LeaveReason(new(decision, Summarize(failure.Diagnostics)));
            return 1;
        }
    }

    public static async Task ListAsync(BackupSettings settings, BackupStore store)
    {
        var rows = BackupListing.RowsOf(await store.ListAsync(), settings);
        JobPod.Log.Write(LogLine.Done, Document.Write(new BackupList(rows)));
    }

    /// <summary>A new, empty folder on the scratch volume.</summary>
    public static string Scratch(string name)
    {
        var folder = JobPod.PathOf($"{BackupLayout.Scratch}/{name}");
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        return Directory.CreateDirectory(folder).FullName;
    }

    /// <summary>Lets status know which backups are held, however the Job ends.</summary>
    public static void LeaveReport(HoldReport report)
    {
        s_holds = report;
        LeaveReason(new("report", ""));
    }

    /// <summary>Lets status say why a scheduled Job has failed.</summary>
    private static void LeaveReason(LogLine lastLine)
    {
        var path = JobPod.PathOf(PodLayout.TerminationLog);
        try
        {
            File.WriteAllText(path, Document.Write(lastLine with { Holds = s_holds }));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The log has the reason, too.
        }
    }

    /// <summary>The first finding usually has the cause, and the last one has the consequence.</summary>
    public static string Summarize(IReadOnlyList<Diagnostic> findings)
    {
        var text = string.Join(' ', findings.Take(1).Union(findings.TakeLast(1)).Select(finding => finding.Text));
        return text.Length <= MaxReasonLength ? text : $"{text[..MaxReasonLength]}...";
    }
}
