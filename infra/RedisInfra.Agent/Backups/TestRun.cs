using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// A test restore: the checks of a preview, and then a real restore of one file after another into the test server.
/// </summary>
internal sealed class TestRun(BackupSettings settings, BackupStore store, StoredBackup backup)
{
    /// <summary>The test server has no failovers to wait for. If it restarts, it has lost its user.</summary>
    private static readonly TimeSpan s_reconnectTimeout = TimeSpan.FromSeconds(10);

    private readonly List<Diagnostic> _findings = [];
    private readonly List<FunctionLibrary> _libraries = [];

    private IReadOnlyList<BackupFile> Files => backup.Manifest!.Files;

    private RestoreRequest Request => settings.Test!.Request with { Backup = backup.Id };

    /// <param name="id">Null for the newest backup of the deployment.</param>
    public static async Task RunAsync(BackupSettings settings, BackupStore store, string? id)
    {
        var backup = (await store.ChooseAsync(id)).Backup;
        var findings = await new TestRun(settings, store, backup).FindFaultsAsync();
        var now = TimeProvider.System.GetUtcNow();
        if (findings is [])
        {
            var contents = backup.Manifest!.Contents();
            await store.RecordTestAsync(backup.Id, new(now, HasPassed: true, contents));
            JobPod.Log.Write(LogLine.Done, $"backup {backup.Id} restores {contents}");
            return;
        }

        var failure = new TestFailure(settings.Place, backup.Id, findings);
        if (failure.Damage is { } damage)
            await store.RecordTestAsync(backup.Id, new(now, HasPassed: false, damage));
        throw new DiagnosticException(failure.Report());
    }

    private async Task<List<Diagnostic>> FindFaultsAsync()
    {
        try
        {
            await using var server = await TemporaryServer.ConnectAsync(Request);
            var deployment = settings with { Restore = Request };
            _findings.AddRange(await RestoreRun.CheckAsync(deployment, new(backup, [backup], Files), server));
            foreach (var file in Files)
                await TestAsync(file, server);
            // The test server only gets the functions of one file at a time.
            var versions = _libraries.Select(library => (library.Name.Text, library.Code.Text));
            _findings.AddRange(LibraryVersions.Check(settings.Place, versions, kept: []));
        }
        catch (DiagnosticException failure)
        {
            _findings.AddRange(failure.Diagnostics);
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            _findings.Add(SharedErrors.RestoreStopped.At(
                settings.Deployment, $"The restore has stopped: {exception.Message.TrimEnd('.')}."));
        }

        return _findings;
    }

    private async Task TestAsync(BackupFile file, TemporaryServer server)
    {
        JobPod.Log.Write("test", $"{backup.Id}/{file.Name} should have {Amounts.Count(file.Keys, "key")}");
        var restore = settings with
        {
            Topology = settings.Topology == BackupTopology.Cluster ? BackupTopology.Cluster : BackupTopology.Standalone,
            Servers = [new(file.Shard, BackupLayout.Loopback, settings.Test!.Port)],
            Timeout = s_reconnectTimeout,
            Restore = Request with { Ring = null },
        };
        await TestServer.ResetAsync(restore);
        try
        {
            using var source = new RestoreSource(new(backup, [backup], [file]), server, store);
            var run = new RestoreRun(
                restore, source, TestServer.OptionsOf, _ => TestServer.RaiseMaxMemoryAsync(Request));
            JobPod.Log.Write("test", await run.RepeatAsync());
            _libraries.AddRange(await TestServer.ReadLibrariesAsync());
        }
        catch (DiagnosticException failure) when (failure.Diagnostics.All(TestFailure.ExceedsDeployment))
        {
            // Another file may still be damaged.
            _findings.AddRange(failure.Diagnostics);
        }

        File.Delete(RestoreFiles.PathOf(0));
    }
}
