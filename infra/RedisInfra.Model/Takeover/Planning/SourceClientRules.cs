using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>Decides what a takeover means for the Services of the source.</summary>
/// <param name="Request">The declared takeover.</param>
/// <param name="Source">The source.</param>
/// <param name="Directory">The pods and Services in the namespace of the source.</param>
/// <param name="Aliases">The declared aliases, each with its Service if that exists.</param>
public sealed record SourceClientRules(
    TakeoverRequest Request, Installation Source, PodDirectory Directory, IReadOnlyList<Alias> Aliases)
{
    private IEnumerable<ServerLocation> ServerLocations => Source.Servers.Select(server => server.Location);

    private IEnumerable<ServiceInfo> SwitchedServices => Aliases.Select(alias => alias.Service).OfType<ServiceInfo>();

    /// <summary>The Services that would still lead to the source after the switch.</summary>
    private IEnumerable<ServiceInfo> ForgottenServices => Directory.ServicesOf(Source)
        .Except(Aliases.Where(alias => alias.Namespace == Directory.Namespace).Select(alias => alias.Name))
        .Select(name => Directory.Service(name)!);

    /// <param name="needsOtherCa">Whether clients use TLS, and wouldn't trust the deployment's certificate.</param>
    public ClientFindings Check(bool needsOtherCa)
    {
        var existing = Aliases.Where(alias => alias.Service is not null).ToList();
        List<string> changes = [.. existing.SelectMany(alias => alias.Plan.Changes)];
        if (existing.Count == 0)
            changes.Add("they must use a new address, unless you name their Service in serviceAliases");
        if (needsOtherCa)
            changes.Add("they must trust a new CA, unless tls is declared with the CA of the source");

        return new([.. Refusals(existing)], changes, [.. Notes()])
        {
            Proxies = Source.Ring is null ? [] : [.. SwitchedServices.Where(LeadsOnlyToProxies).Select(FormatSelector)],
        };
    }

    private IEnumerable<Diagnostic> Refusals(List<Alias> existing)
    {
        foreach (var alias in existing)
        {
            var reason = alias.Plan.Refusal ?? Announced(alias) ?? LeadsElsewhere(alias.Namespace, alias.Service!);
            if (reason is null)
                continue;
            yield return TakeoverErrors.ServiceNotSwitchable.At(
                Request.Target.Name, $"The Service {alias} can't be switched: {reason}.");
        }

        // An alias only exists for its clients, and no update could switch it later.
        foreach (var alias in ForgottenServices.Where(service => service.IsAlias))
        {
            yield return TakeoverErrors.ServiceNotSwitchable.At(
                Request.Target.Name, $"Clients of the alias {alias.Name} would stay at servers that refuse writes.",
                remedy: "Add it to serviceAliases. If no client uses it, remove it from the old deployment first.");
        }
    }

    private IEnumerable<string> Notes()
    {
        foreach (var name in ForgottenServices.Where(service => !service.IsAlias).Select(service => service.Name))
            yield return $"the Service {name} isn't in serviceAliases, so its clients can't write after the switch";
        if (SwitchedServices.Any(service => service.IsSynced))
            yield return "Argo CD or Flux manages a Service. Stop its sync first, or it reverts the Service";
        foreach (var service in SwitchedServices.Where(LeadsToUnknownProxies))
        {
            yield return $"nothing shows that the proxies of the Service {service.Name} lead to the source. If they "
                + "lead to another Redis, remove the Service from serviceAliases";
        }
    }

    private bool LeadsOnlyToProxies(ServiceInfo service)
    {
        var pods = Directory.PodsOf(service).ToList();
        var leadsToServer = Directory.Behind(service)
            .Any(pod => ServerLocations.Any(server => server.Host == pod.Host));
        return pods.Count > 0 && pods.All(IsProxy) && !leadsToServer;
    }

    private static string FormatSelector(ServiceInfo service) =>
        string.Join(',', service.Selector.Select(label => $"{label.Key}={label.Value}"));

    /// <summary>
    /// An old replica could announce such an address to the new master. The new Sentinels would then find their master
    /// at the address of a replica, and make it follow itself.
    /// </summary>
    private string? Announced(Alias alias) =>
        alias.Namespace == Directory.Namespace && Directory.IsAnnounced(alias.Service!, Source)
            ? "the source announces it as the address of one of its servers or Sentinels"
            : null;

    /// <summary>A wrong name in aliases would take clients away from other servers, whose keys aren't copied.</summary>
    private string? LeadsElsewhere(string @namespace, ServiceInfo service)
    {
        if (service.Selector.Count == 0)
            return null;
        if (@namespace != Directory.Namespace)
            return "it isn't in the namespace of the source";

        var pods = Directory.PodsOf(service).ToList();
        var servers = ServerLocations.Concat(Source.Unreachable.Select(server => server.Location));
        var leadsToServer = pods.Any(pod => servers.Any(server => server.Host == pod.Name));
        if (pods.Count == 0 || leadsToServer)
            return null;
        if (!pods.All(IsProxy))
            return $"it leads to {pods[0].Name}, which is no server of the source and no proxy";
        if (Request.Deployment is null && !new SourceProxies(Directory, Source).LeadsToRedisProxies(service))
            return $"it leads to the proxy {pods[0].Name}, but has no port with the name redis or the number 6379";
        return null;
    }

    private bool LeadsToUnknownProxies(ServiceInfo service)
    {
        var proxies = new SourceProxies(Directory, Source);
        var isKnown = Request.Deployment is not null || proxies.LeadsToSource(service);
        return !isKnown && LeadsOnlyToProxies(service) && proxies.LeadsToRedisProxies(service);
    }

    private bool IsProxy(PodInfo pod) =>
        Request.Deployment is { } name ? pod.AppLabel("instance") == name : pod.IsProxy;
}
