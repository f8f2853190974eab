using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisMonitoringArgs"/>.</summary>
internal static class MonitoringRules
{
    private const string LabelNameRule =
        "A label of Prometheus begins with a letter, and only has letters, digits and underscores.";

    /// <summary>The labels that tell alerts apart. Prometheus drops a rule whose alerts have equal labels.</summary>
    private static readonly string[] s_ownAlertLabels =
    [
        "alertname", "severity", "namespace", MonitoringManifests.DeploymentLabel, "job", "instance", "pod", "shard",
        "err", "pool", "server", "slave_ip", "backup", "cronjob", "persistentvolumeclaim",
    ];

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
        violations.Check(args.AlertLabels, labels => CheckAlertLabels(labels, violations));
        violations.Check(args.DisabledAlerts, names => CheckAlertNames(names, violations));
    }

    private static void CheckAlertNames(ImmutableArray<string> names, Violations violations)
    {
        foreach (var unknown in names.Except(AlertRule.Names))
        {
            var meant = Spelling.Nearest(unknown, AlertRule.Names);
            var suggestion = meant is null ? "" : $"Did you mean \"{meant}\"? ";
            violations.Add(
                ArgumentErrors.InvalidValue, "Monitoring.DisabledAlerts", $"There is no alert \"{unknown}\".",
                remedy: $"{suggestion}All alerts are listed in docs/reference/alerts.md.");
        }
    }

    private static void CheckAlertLabels(ImmutableDictionary<string, string> labels, Violations violations)
    {
        const string Argument = "Monitoring.AlertLabels";
        foreach (var (name, value) in labels.OrderBy(label => label.Key, StringComparer.Ordinal))
        {
            if (s_ownAlertLabels.Contains(name))
                violations.AddReservedName(Argument, name);
            if (!IsLabelName(name))
                violations.AddInvalidName(Argument, name, LabelNameRule);

            // Prometheus would read the value as a template, and refuse all rules if that has a mistake.
            if (value.Contains("{{", StringComparison.Ordinal))
                violations.AddMalformed(Argument, value, "plain text", "Write the value without a template.");
        }
    }

    private static bool IsLabelName(string name) =>
        name.Length > 0 && char.IsAsciiLetter(name[0]) && name.All(c => char.IsAsciiLetterOrDigit(c) || c == '_');
}
