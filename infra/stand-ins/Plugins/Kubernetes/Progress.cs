using System.Collections.Concurrent;
using Pulumi;
using Pulumi.Experimental;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Messages at a resource. <paramref name="warnings"/> has those that the run has already shown.</summary>
internal sealed class Progress(
    IEngine engine, Urn urn, ConcurrentDictionary<(string Urn, string Text), bool> warnings)
{
    private string _last = "";

    /// <summary>
    /// Shows a message only while the resource is worked on. Repetitions are dropped, however often the cluster reports
    /// them.
    /// </summary>
    public void Report(string message)
    {
        if (Interlocked.Exchange(ref _last, message) != message)
            _ = engine.LogAsync(new LogRequest(LogSeverity.Info, message, urn, ephemeral: true));
    }

    /// <summary>
    /// Shows a warning of the API server: once in a run, although an object may be applied several times.
    /// </summary>
    public void Warn(string message)
    {
        if (warnings.TryAdd((Urn, message), true))
            _ = engine.LogAsync(new LogRequest(LogSeverity.Warning, message, urn));
    }

    public string Urn => urn.ToString();
}
