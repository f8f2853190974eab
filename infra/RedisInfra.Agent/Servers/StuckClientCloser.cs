using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Closes the connections that a pause of writes has left hanging, whoever has asked for the pause: see
/// <see cref="ServerVersion.HangsPausedPipelines"/>. Only new input would make the server continue, but such a client
/// waits for its replies, and most libraries have no timeout.
/// </summary>
internal sealed class StuckClientCloser(Pod pod, LocalServer server)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(500);

    /// <summary>A client that is in the middle of sending a command continues within this time.</summary>
    private static readonly TimeSpan s_proofTime = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_listTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The fields of INFO that change with a pause for a client, a migration or a switchover.</summary>
    private static readonly string[] s_tracesOfPauses = ["cmdstat_client|pause", "cmdstat_cluster|syncslots", "role"];

    private string? _traces;
    private long _lookedAt;

    /// <summary>Runs for as long as the agent does, unless the server turns out not to have the bug.</summary>
    public async Task RunAsync()
    {
        ServerVersion? version = null;
        while (true)
        {
            await Task.Delay(s_interval, pod.Time);
            try
            {
                version ??= await server.ReadVersionAsync();
                if (!version.HangsPausedPipelines)
                    return;
                await StepAsync();
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                // The supervisor reports what is wrong with the server.
            }
        }
    }

    private async Task StepAsync()
    {
        var now = pod.Time.GetTimestamp();
        var info = await server.InfoAsync("clients", "replication", "commandstats");
        var traces = string.Join(' ', s_tracesOfPauses.Select(info.Text));
        if (_traces is not null && traces != _traces)
            await CloseStuckClientsAsync(pausedAfter: _lookedAt);

        // A pause that still lasts may leave more clients hanging, so the next step looks for them again.
        _traces = info.Text("paused_actions") == "none" ? traces : "paused";
        _lookedAt = now;
    }

    private async Task CloseStuckClientsAsync(long pausedAfter)
    {
        var suspects = await ListStalledAsync(pausedAfter);
        if (suspects.Count == 0)
            return;

        await Task.Delay(s_proofTime, pod.Time);
        var stuck = suspects.Intersect(await ListStalledAsync(pausedAfter)).ToList();
        if (stuck.Count > 0)
        {
            await server.CloseClientsAsync(stuck.Select(client => client.Id));
            var clients = Amounts.Count(stuck.Count, "client");
            pod.Log.Write("close-stuck", $"a bug in Valkey has left {clients} hanging after a pause of writes");
        }
    }

    private async Task<List<StalledClient>> ListStalledAsync(long pausedAfter) =>
        await Requests.TryAsync<List<StalledClient>>(pod.Time, s_listTimeout, async deadline =>
            await server.ListClientsAsync(deadline)
                .Select(line => StalledClient.Parse(line, pod.Time.GetElapsedTime(pausedAfter)))
                .OfType<StalledClient>()
                .ToListAsync(deadline))
        ?? throw new IOException("the server doesn't list its clients");
}
