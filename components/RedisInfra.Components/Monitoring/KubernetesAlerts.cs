namespace RedisInfra.Components;

/// <summary>The alerts whose metrics come from the kubelets, kube-state-metrics and cert-manager.</summary>
internal static class KubernetesAlerts
{
    /// <param name="product">The beginning of the alert's name.</param>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="pvcs">The names of the PVCs, or regular expressions for them.</param>
    public static AlertRule Volumes(string product, string ns, IEnumerable<string> pvcs)
    {
        var series = $"{{namespace=\"{ns}\",persistentvolumeclaim=~\"{string.Join('|', pvcs)}\"}}";
        var available = $"kubelet_volume_stats_available_bytes{series}";
        var freeShare = $"{available} / kubelet_volume_stats_capacity_bytes{series}";
        var isFullInADay = $"predict_linear({available}[6h], 86400) < 0";
        return new(
            $"{product}VolumeFillingUp", $"{freeShare} < 0.15 or ({freeShare} < 0.4 and {isFullInADay})", "15m",
            AlertSeverity.Warning,
            "Only {{ $value | humanizePercentage }} of the PVC {{ $labels.persistentvolumeclaim }} is free",
            "A server with a full volume refuses writes. Increase the size below storage, and run redisinfra up.");
    }

    /// <summary>The alert for the HAProxy pods of a Sentinel set, which Prometheus doesn't scrape.</summary>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="deployment">The name of their Deployment.</param>
    public static AlertRule Proxies(string ns, string deployment) => new(
        "RedisProxiesDown",
        $"kube_deployment_status_replicas_available{{namespace=\"{ns}\",deployment=\"{deployment}\"}} == 0", "2m",
        AlertSeverity.Critical, $"No pod of {deployment} is ready",
        $"Only clients that ask the Sentinels reach the master. Look at kubectl -n {ns} describe deployment "
            + $"{deployment}.");

    /// <summary>cert-manager renews a certificate when its last third begins, so this alert means a failure.</summary>
    /// <param name="product">The beginning of the alert's name.</param>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="certificate">The name of the Certificate.</param>
    public static AlertRule Certificate(string product, string ns, string certificate)
    {
        // Without honorLabels, Prometheus renames the label that has the Certificate's namespace.
        var renewal = $"{Renewal("namespace")} or {Renewal("exported_namespace")}";
        return new(
            $"{product}CertificateNotRenewed", $"({renewal}) > 0 < time()", "15m", AlertSeverity.Warning,
            $"cert-manager hasn't renewed the certificate {certificate} in time",
            "When it expires, clients and servers can't connect any more. Look at kubectl "
                + $"-n {ns} describe certificate {certificate}, and at its issuer.");

        string Renewal(string label) =>
            $"certmanager_certificate_renewal_timestamp_seconds{{{label}=\"{ns}\",name=\"{certificate}\"}}";
    }
}
