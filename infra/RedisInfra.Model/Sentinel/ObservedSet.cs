using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel;

/// <summary>A master, its replicas and the Sentinels that watch them, as observed.</summary>
/// <param name="MasterName">The Sentinels' name for the master.</param>
/// <param name="Sentinels">All given Sentinels and those that they know; each once.</param>
/// <param name="Servers">All servers that a Sentinel knows.</param>
public sealed record ObservedSet(
    string MasterName, ImmutableArray<ObservedSentinel> Sentinels, ImmutableArray<ObservedServer> Servers)
{
    /// <summary>Sentinels that answered and watch the master.</summary>
    public IEnumerable<ObservedSentinel> Watching =>
        Sentinels.Where(sentinel => sentinel.Problem is null && sentinel.IsWatching);

    /// <summary>Servers that answered; one with two addresses is listed once.</summary>
    public IEnumerable<ObservedServer> Answering =>
        Servers.Where(server => server.Problem is null).DistinctBy(server => server.RunId);

    /// <summary>
    /// The server that all Sentinels name as the master, and that reports itself as a master; null if there is no such
    /// server.
    /// </summary>
    public ObservedServer? Master
    {
        get
        {
            var named = Watching.Select(sentinel => Identity(sentinel.Master)).Distinct().ToList();
            if (named.Count != 1)
                return null;
            return Answering.FirstOrDefault(server => server.IsMaster && Identity(server.Endpoint) == named[0]);
        }
    }

    /// <summary>The identity of a server: the id of its process if it answers, else the address.</summary>
    public string Identity(string endpoint) =>
        Servers.FirstOrDefault(server => server.Endpoint == endpoint && server.Problem is null)?.RunId ?? endpoint;

    /// <summary>Whether a Sentinel with that id answered.</summary>
    public bool Answers(KnownInstance sentinel) =>
        Sentinels.Any(observed => observed.Problem is null && observed.Id == sentinel.Id);

    /// <summary>Whether a server answered at that address.</summary>
    public bool AnswersAt(string endpoint) =>
        Servers.Any(server => server.Endpoint == endpoint && server.Problem is null);
}
