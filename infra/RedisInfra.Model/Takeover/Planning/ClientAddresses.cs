using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>
/// Finds clients whose address still leads to the old servers after the switch. A server never learns which address a
/// client has used, so the evidence is the manifest of the client's pod, and the servers to which it is connected.
/// </summary>
internal sealed class ClientAddresses
{
    private readonly Installation _source;
    private readonly PodDirectory _directory;
    private readonly List<Alias> _aliases;

    /// <summary>The pods of the source's servers, Sentinels and proxies.</summary>
    private readonly List<PodInfo> _oldPods;

    /// <summary>The Services that lead to these pods, and aren't switched.</summary>
    private readonly List<ServiceInfo> _oldServices;

    /// <summary>The names of the pods to which the aliases lead now.</summary>
    private readonly HashSet<string> _aliasedPods;

    private readonly bool _hasProxies;

    public ClientAddresses(Installation source, ClientCensus census)
    {
        _source = source;
        _directory = census.Directory;
        _aliases = [.. census.Aliases.Where(alias => alias.Service is not null)];

        var proxies = _directory.ProxiesOf(source).ToList();
        _hasProxies = proxies.Count > 0;
        _oldPods = [.. source.Servers.Select(server => _directory.Pod(server.Location)).OfType<PodInfo>(), .. proxies];

        var switched = _aliases.Where(alias => alias.Namespace == _directory.Namespace).ToList();
        _aliasedPods = [.. switched.SelectMany(alias => _directory.PodsOf(alias.Service!)).Select(pod => pod.Name)];
        _oldServices = [.. _directory.Services
            .ExceptBy(switched.Select(alias => alias.Name), service => service.Name)
            .Where(service => ServicePort.Read(service).Count > 0 || service.IsHeadless)
            .Where(service => _directory.PodsOf(service).Intersect(_oldPods).Any())];
    }

    /// <summary>Whether the variables or arguments of a client's pod have any address of the source.</summary>
    public bool NamesSource(SourceClient client) => NamesAlias(client) || FindOldAddress(client) is not null;

    public void Check(IEnumerable<SourceClient> clients, ClientReport report)
    {
        foreach (var group in clients.GroupBy(FindOldAddress))
        {
            if (group.Key is not { } address)
            {
                CheckConnections([.. group.Where(client => client.IsConnected)], report);
                continue;
            }

            var certain = group.Where(client => client.IsConnected && (!NamesAlias(client) || BypassesAliases(client)));
            report.Refuse(certain, names => $"{names} must stop using {address}, which isn't switched");
            report.Warn(
                group.Except(certain),
                names => $"the variables or arguments of {names} name {address}, which isn't switched");
        }
    }

    private void CheckConnections(List<SourceClient> clients, ClientReport report)
    {
        // An address without a pod may be one of the proxies behind NAT.
        var bypassing = clients.Where(BypassesAliases).ToList();
        var certain = bypassing.Where(client => client.Pod is not null || !_hasProxies).ToList();
        report.Refuse(
            certain.Where(client => client.UsesSentinels),
            names => $"{names} must use a new address, because no Service in serviceAliases leads to the old "
                + "Sentinels");
        report.Refuse(
            certain.Where(client => !client.UsesSentinels),
            names => $"{names} must use a new address, because no Service in serviceAliases leads directly to the "
                + "servers that have these connections");
        report.Warn(
            bypassing.Except(certain),
            names => $"the connections from {names} don't come through a Service in serviceAliases. Unless they "
                + "belong to the source's proxies, their clients must use a new address");

        // Without any alias, all clients must change, and SourceClientRules says so.
        report.Warn(
            clients.Except(bypassing).Where(client => _aliases.Count > 0 && !NamesAlias(client)),
            names => $"it isn't known which address is configured in {names}. Only the Services in serviceAliases are "
                + "switched, and no headless Service or address of a pod");
    }

    /// <summary>Whether the connections of a client can't have begun at an alias.</summary>
    private bool BypassesAliases(SourceClient client)
    {
        var areRoutesKnown = _aliases.All(alias => alias.Service!.Selector.Count > 0)
            && client.Connections.All(entry => entry.Server.Location.IsPod);
        if (!areRoutesKnown)
            return false;

        // Sentinels send clients to any server, and many clients then close their connection to the Sentinel.
        if (_aliases.Any(alias => alias.Plan.HasSentinelClients))
            return false;
        if (client.UsesSentinels)
            return true;

        // One member of a cluster sends clients to all other members.
        var entries = _source.Topology == BackupTopology.Cluster
            ? _source.Servers
            : client.Connections.Select(entry => entry.Server);
        return !entries.Any(server => _aliasedPods.Contains(server.Location.Host));
    }

    private bool NamesAlias(SourceClient client) => _aliases.Any(alias =>
    {
        var aliasNamespace = new PodDirectory(alias.Namespace, [], []);
        return HostsOf(client).Any(host => aliasNamespace.IsAddressOf(alias.Service!, host, client.Pod!.Namespace));
    });

    /// <summary>Describes an address in the client's manifest that isn't switched; null if there is none.</summary>
    private string? FindOldAddress(SourceClient client)
    {
        foreach (var host in HostsOf(client))
        {
            var from = client.Pod!.Namespace;
            if (_oldServices.Find(service => _directory.IsAddressOf(service, host, from)) is { } named)
                return named.IsHeadless ? $"the headless Service {named.Name}" : $"the Service {named.Name}";
            if (_oldPods.Find(pod => _directory.IsAddressOf(pod, host, from)) is { } oldPod)
                return $"the address of the pod {oldPod.Name}";
        }

        return null;
    }

    private static IReadOnlyList<string> HostsOf(SourceClient client) => client.Pod?.Hosts ?? [];
}
