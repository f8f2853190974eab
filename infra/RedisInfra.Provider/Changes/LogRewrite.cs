using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Observation;
using RedisInfra.Model.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Changes;

/// <summary>Has a server rewrite its append-only file, so that it holds the keys and not their history.</summary>
internal sealed class LogRewrite(TimeProvider time, IKubernetesPods pods, string pod)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_lookAgain = TimeSpan.FromMilliseconds(500);

    /// <exception cref="DiagnosticException">RI4814: it has failed, or hasn't ended in time.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        // One that runs already may have begun before keys were deleted.
        await IdleAsync();
        var said = await AskAsync("BGREWRITEAOF");
        if (!said.StartsWith("Background append only file rewriting", StringComparison.Ordinal))
            throw Failed($"it answers {said.Trim().TrimEnd('.')}");
        if ((await IdleAsync()).Text("aof_last_bgrewrite_status") != "ok")
            throw Failed("the rewrite has failed");

        async Task<InfoText> IdleAsync()
        {
            while (time.GetElapsedTime(start) < s_limit)
            {
                var info = InfoText.Parse(await AskAsync("INFO"));
                if (info.Text("aof_rewrite_in_progress") == "0" && info.Text("aof_rewrite_scheduled") == "0")
                    return info;
                await Task.Delay(s_lookAgain, time, cancellationToken);
            }

            throw Failed($"that hasn't ended after {s_limit.TotalMinutes} min");
        }

        async Task<string> AskAsync(string command) => (await pods.ExecAsync(
            pod, ServerContainers.Redis, ["timeout", "8", "sh", "/etc/redisinfra/cli.sh", "-h", "127.0.0.1", command],
            cancellationToken)).Said;
    }

    private DiagnosticException Failed(string why) => new(new Diagnostic(
        "RI4814", pod, "it must rewrite its append-only file to load it with less memory", why,
        "No pod was restarted. Make room on its volume, and run up again"));
}
