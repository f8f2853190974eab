using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisStatefulSetArgs"/>.</summary>
internal static class RedisStatefulSetRules
{
    public static Violations Check(string resourceName, RedisStatefulSetArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        ValueRules.ComponentName(name, name, violations);
        violations.RequireRange("Shards", args.Shards, 1, ShardLayout.MaxCount);
        ShardLayout.CheckMaxUnavailable("MaxUnavailable", args.MaxUnavailable, args.Shards, violations);
        RedisServerRules.CheckPodsAndPasswords(args, name, violations);
        RedisServerRules.Check(args, args.Image, BackupTopology.Twemproxy, violations);
        MonitoringRules.Check(args.Monitoring, violations);
        if (args.Server.Restore is not null)
        {
            violations.Add(
                ArgumentErrors.UnsupportedSetting, "Server.Restore", "These servers can't be restored.",
                cause: "Only their clients know which server a key belongs to.",
                remedy: "Remove the setting, or use TwemproxyPool.");
        }

        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string resourceName, RedisStatefulSetArgs args)
    {
        var violations = new Violations(Where(resourceName));
        SecurityWarnings.Check(args, violations);
        RedisServerRules.WarnOfStorage(args, violations);
        return violations;
    }

    private static string Where(string name) => $"{nameof(RedisStatefulSet)} \"{name}\"";
}
