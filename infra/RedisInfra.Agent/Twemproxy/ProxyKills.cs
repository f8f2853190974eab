using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>
/// Logs and counts the processes of a proxy that end unexpectedly. The agent starts them again at once, so Kubernetes
/// shows no restart.
/// </summary>
internal sealed class ProxyKills(Pod pod)
{
    private const string HistoryFile = $"{PodLayout.RunFolder}/kills.json";

    /// <summary>The names of the programs that should keep running, by process id.</summary>
    private readonly Dictionary<int, string> _watched = [];

    public KillHistory History { get; private set; } = ReadHistory(pod);

    /// <summary>Call it before the agent itself ends or replaces processes.</summary>
    public void StopWatching() => _watched.Clear();

    /// <summary>Compares with the previous observation. Processes that have ended together count once.</summary>
    /// <param name="observation">What runs now.</param>
    /// <param name="haproxy">The HAProxy that accepts new clients. Earlier ones end by themselves.</param>
    public void Watch(ProxyObservation observation, int? haproxy)
    {
        var ended = _watched.Where(process => !observation.All.Contains(process.Key)).ToList();
        _watched.Clear();
        foreach (var id in observation.Nutcrackers.SelectMany(ids => ids))
            _watched[id] = "nutcracker";
        foreach (var id in observation.Haproxies.Where(running => running == haproxy))
            _watched[id] = "HAProxy";
        if (ended is not [var first, ..])
            return;

        History = History.Add(pod.Processes.ReadEnd(first.Key), observation.IsUp, pod.Time.GetUtcNow());
        pod.Log.Write("ended", $"{first.Value} {History.Last}");
        pod.Files.Write(pod.PathOf(HistoryFile), Document.Write(History));
    }

    private static KillHistory ReadHistory(Pod pod) =>
        Document.Read<KillHistory>(pod.Files.Read(pod.PathOf(HistoryFile))).Value ?? KillHistory.Empty;
}
