namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// The IP that DNS has for a member's Service. The mounted IP is outdated after all objects were restored from a
/// backup, because Services then get new IPs (ADR 0020).
/// </summary>
/// <param name="Mounted">The IP that was mounted at the time of the lookup.</param>
/// <param name="Resolved">The result of the lookup.</param>
public sealed record ServiceIp(string Mounted, string Resolved)
{
    private const int QuickRetries = 12;

    /// <summary>
    /// The DNS name of the Service of the pod "POD.SERVICE.NAMESPACE.svc.DOMAIN"; null for any other host. It ends
    /// with a dot, so that no search domain can lead to a foreign address.
    /// </summary>
    public static string? HostOf(string podHost)
    {
        if (podHost.Split('.', 5) is not [var pod, _, var @namespace, "svc", var domain])
            return null;
        return $"{pod}-ip.{@namespace}.svc.{domain.TrimEnd('.')}.";
    }

    /// <summary>The IP to announce. If another IP is mounted since the lookup, that IP is the newer one.</summary>
    public static string? Choose(string? mounted, ServiceIp? lookup) =>
        lookup is not null && lookup.Mounted == mounted ? lookup.Resolved : mounted;

    /// <summary>The pause before the next lookup.</summary>
    /// <param name="last">The last lookup that has succeeded; null if none has.</param>
    /// <param name="failures">The number of lookups that have failed since.</param>
    public static TimeSpan Pause(ServiceIp? last, int failures)
    {
        // A restore may create the Service later than the pod.
        if (failures > 0)
            return TimeSpan.FromSeconds(failures <= QuickRetries ? 10 : 60);

        // The answer may have come from a cache, or the Service may get its mounted IP back.
        var differs = last?.Mounted != last?.Resolved;
        return differs ? TimeSpan.FromSeconds(30) : TimeSpan.FromMinutes(5);
    }
}
