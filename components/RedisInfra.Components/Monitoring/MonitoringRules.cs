namespace RedisInfra.Components;

/// <summary>The rules for <see cref="MonitoringArgs"/>.</summary>
internal static class MonitoringRules
{
    /// <param name="args">The arguments; null if monitoring isn't declared.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Check(MonitoringArgs? args, Violations found)
    {
        if (args is null)
            return;
        ValueRules.Image("Monitoring.Image", args.Image, found);
        ValueRules.Memory(
            "Monitoring.Resources.Memory", "an exporter", MonitoringDefaults.MinMemoryMebibytes, args.Resources.Memory,
            found);
        found.Check(args.Namespace, value => ValueRules.Namespace("Monitoring.Namespace", value, found));
        found.Check(
            args.DashboardNamespace, value => ValueRules.Namespace("Monitoring.DashboardNamespace", value, found));
        found.Check(args.Interval, interval => found.RequireWholeSeconds(
            "Monitoring.Interval", interval, MonitoringDefaults.MinInterval, MonitoringDefaults.MaxInterval,
            "Each scrape loads the servers, and alerts need two values in 5 min."));
        found.Check(args.Labels, labels => ValueRules.Labels("Monitoring.Labels", labels, found));
        found.Check(
            args.DashboardLabels, labels => ValueRules.Labels("Monitoring.DashboardLabels", labels, found));
    }
}
