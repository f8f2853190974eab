namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisMonitoringArgs"/>.</summary>
internal static class MonitoringRules
{
    /// <param name="args">The arguments; null if monitoring isn't declared.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void Check(RedisMonitoringArgs? args, Violations violations)
    {
        if (args is null)
            return;
        ValueRules.Image("Monitoring.Image", args.Image, violations);
        ValueRules.Resources(
            "Monitoring.Resources", "an exporter", MonitoringDefaults.MinMemoryMebibytes, args.Resources,
            violations);
        violations.Check(args.Namespace, value => ValueRules.Namespace("Monitoring.Namespace", value, violations));
        violations.RequireWholeSeconds(
            "Monitoring.Interval", args.Interval, MonitoringDefaults.MinInterval, MonitoringDefaults.MaxInterval,
            "Each scrape loads the servers, and alerts need two values in 5 min.");
        violations.Check(args.Labels, labels => ValueRules.Labels("Monitoring.Labels", labels, violations));
    }
}
