using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisStandaloneArgs"/>.</summary>
internal static class RedisStandaloneValidation
{
    private static readonly ManagedDirectives s_managed = ManagedDirectives.Of(
        ("replicaof slaveof masterauth masteruser", "there is only one server", ManagedDirectives.LeaveOut));

    public static string Where(string name) => $"RedisStandalone \"{name}\"";

    /// <summary>Checks the arguments.</summary>
    public static Violations Check(string name, RedisStandaloneArgs args)
    {
        var found = new Violations(Where(name));
        ValueRules.ComponentName(name, name, found);
        ServerRules.Check(args, name, s_managed, found);
        ServiceRules.Check("Service", args.Service, found);
        if (args.Workload == RedisStandaloneWorkload.Deployment
            && args.Storage is RedisStorage.Nfs { ExportPerMember: true })
        {
            found.Add(
                "RI2606", "Storage.ExportPerMember is set and Workload = Deployment",
                "the names of a Deployment's pods change, so an export can't have them",
                "Set Workload to StatefulSet, or Storage.ExportPerMember to false");
        }

        return found;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(RedisStandaloneSpec spec)
    {
        var found = new Violations(Where(spec.Name), Severity.Warning);
        ServerRules.WarnOfSlowSync("", spec.Storage, spec.Persistence, found);
        if (spec.Storage is RedisStorage.Ephemeral && !spec.Persistence.IsNone)
        {
            found.Add(
                "RI2251", "Storage is ephemeral and Persistence isn't None",
                "the data is lost with the pod",
                "Use claims or NFS, or set Persistence to None for a cache");
        }

        if (spec.Storage is not RedisStorage.Ephemeral && spec.Persistence.IsNone)
        {
            found.Add(
                "RI2252", "Persistence is None and Storage isn't ephemeral",
                "nothing is written to the volume, and an old snapshot on it is loaded at every start",
                "Use ephemeral storage for a cache, or another Persistence");
        }

        return found;
    }

}
