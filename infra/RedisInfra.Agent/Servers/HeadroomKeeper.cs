using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Gives a server the <see cref="RestoreHeadroom"/> while it has the marker of a restore. The restore's Job
/// doesn't do that itself: its user would need CONFIG SET, which can also change passwords, and a Job that is killed
/// couldn't lower maxmemory again.
/// </summary>
internal sealed class HeadroomKeeper(ServerFiles files, LocalServer server)
{
    private const string Setting = "maxmemory";

    /// <summary>The fields of INFO of which at least one changes with the server's markers.</summary>
    private static readonly string[] s_tracesOfMarkers = ["run_id", "number_of_libraries", "used_memory_functions"];

    private (string Traces, bool IsRestoring)? _marker;

    /// <summary>Raises or lowers maxmemory if that is due. A value that was changed by hand is left alone.</summary>
    /// <param name="info">The server's answer in this step; null if there was none.</param>
    public async Task AdjustAsync(InfoText? info)
    {
        // The baseline remembers the raised value across restarts of the agent, and keeps it from counting as drift.
        if (files.State.DriftBaseline is not { } baseline || !baseline.Settings.TryGetValue(Setting, out var expected))
            return;

        var declared = files.MaxMemory;
        var usual = $"{declared}";
        var raised = $"{RestoreHeadroom.Raise(declared)}";
        var isRestoring = declared > 0 && await IsRestoringAsync(info);
        if (declared == 0 || (!isRestoring && expected != raised))
            return;

        var current = (await server.GetSettingsAsync(Setting)).GetValueOrDefault(Setting);
        if (current != usual && current != raised)
            return;

        if (isRestoring)
        {
            Expect(raised);
            await SetAsync(raised, "a restore fills the server");
        }
        else
        {
            await SetAsync(usual, "the restore has ended");
            Expect(usual);
        }

        void Expect(string value)
        {
            if (value == expected)
                return;
            var settings = new Dictionary<string, string>(baseline.Settings) { [Setting] = value };
            files.Save(files.State with { DriftBaseline = baseline with { Settings = settings } });
        }

        async Task SetAsync(string value, string reason)
        {
            if (value == current)
                return;
            await server.SetAsync(Setting, value);
            files.Pod.Log.Write("headroom", $"{reason}, so maxmemory is {value}");
        }
    }

    /// <summary>The errors of a replica, and of a server without the marker, mean that nothing is to be done.</summary>
    public async Task<AgentReply> DeleteMarkerAsync()
    {
        await server.SendManyAsync([ServerMarker.Restore.Delete]);
        return AgentReply.Done;
    }

    private async Task<bool> IsRestoringAsync(InfoText? info)
    {
        if (info?.Text("number_of_libraries") is null or "")
            return await server.HasRestoreMarkerAsync();

        var traces = string.Join(' ', s_tracesOfMarkers.Select(info.Text));
        if (_marker?.Traces != traces)
            _marker = (traces, await server.HasRestoreMarkerAsync());
        return _marker.Value.IsRestoring;
    }
}
