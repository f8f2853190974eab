namespace RedisInfra.Model.Shared;

/// <summary>
/// The input record of a Drain and a Topology. Its hosts end with the name of their Service, because the namespace may
/// be unknown in a preview, or a secret. The rest of the hosts is the input <c>domain</c>.
/// </summary>
/// <typeparam name="TSelf">The record of one topology.</typeparam>
public interface ITopologySpec<out TSelf>
{
    /// <summary>The value of the input <c>kind</c>, which says what type the record has.</summary>
    static abstract string Kind { get; }

    /// <summary>The name of the cluster, Sentinel set, pool or ensemble.</summary>
    string Name { get; }

    /// <summary>How messages name it.</summary>
    string Where { get; }

    /// <summary>The names of the pods with data.</summary>
    IEnumerable<string> Pods { get; }

    /// <summary>These pods, and the pods of any Sentinels.</summary>
    IEnumerable<string> AllPods => Pods;

    /// <summary>The same record with complete hosts.</summary>
    /// <param name="domain">What follows the name of a Service: "prod.svc.cluster.local".</param>
    TSelf WithDomain(string domain);
}
