using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisStandaloneArgs"/>.</summary>
internal static class RedisStandaloneRules
{
    public static string Where(string name) => $"RedisStandalone \"{name}\"";

    public static Violations Check(string resourceName, RedisStandaloneArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        ValueRules.ComponentName(name, name, violations);
        RedisServerRules.Check(args, name, BackupTopology.Standalone, violations);
        ServiceRules.Check("Service", args.Service, violations);
        if (args.Workload == RedisStandaloneWorkload.Deployment
            && args.Server.Storage is RedisStorage.Nfs { ExportPerMember: true })
        {
            violations.AddConflict(
                "Server.Storage.ExportPerMember", "`Workload` is `Deployment`",
                "The names of a Deployment's pods change, so exports can't be named after them.",
                "Set `Workload` to `StatefulSet`, or `Server.Storage.ExportPerMember` to false.");
        }

        var keepsData = args.Server.Storage is not RedisStorage.Ephemeral && !args.Server.Persistence.IsNone;
        if (args.Workload == RedisStandaloneWorkload.Deployment && !keepsData && !args.Server.Cache)
        {
            violations.Add(
                ArgumentErrors.Conflict, "Workload", "A Deployment needs persistence on PVCs or NFS.",
                "Kubernetes restarts its pod at any change of the template, and that would lose all keys.",
                "Set `Workload` to `StatefulSet`, or set `Server.Cache` if the keys can be computed again.");
        }

        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string resourceName, RedisStandaloneArgs args)
    {
        var violations = new Violations(Where(resourceName));
        if (args.Server.Storage is RedisStorage.Ephemeral && !args.Server.Persistence.IsNone)
        {
            violations.Add(
                ArgumentErrors.DataOnlyInPods, "Server.Storage", "The server saves its data to ephemeral storage.",
                "The data is lost with the pod.", "Use PVCs or NFS, or turn persistence off for a cache.");
        }

        if (args.Server.Storage is not RedisStorage.Ephemeral && args.Server.Persistence.IsNone)
        {
            violations.Add(
                ArgumentErrors.DataOnlyInPods, "Server.Persistence",
                "The server has a volume, but no persistence.",
                cause: "Nothing is written to the volume, and an old snapshot on the volume is loaded at every "
                    + "start.",
                remedy: "Use ephemeral storage for a cache, or turn persistence on.");
        }

        SecurityWarnings.Check(args, violations);
        RedisServerRules.WarnOfStorage(args, violations);
        return violations;
    }
}
