using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisSentinelArgs"/>.</summary>
internal static class RedisSentinelValidation
{
    private static readonly ManagedDirectives s_managed = ManagedDirectives.Of(
        ("replicaof slaveof", "members and Sentinels choose the master", ManagedDirectives.LeaveOut),
        ("replica-announce-ip replica-announce-port replica-announced slave-announce-ip slave-announce-port",
            "each pod announces its own name", ManagedDirectives.LeaveOut),
        ("replica-priority slave-priority", "members set it when their data is complete and they can become the master",
            ManagedDirectives.LeaveOut),
        ("replica-read-only slave-read-only", "writes to a replica are lost", ManagedDirectives.LeaveOut),
        ("replica-serve-stale-data slave-serve-stale-data",
            "members must compare their data while there is no master", ManagedDirectives.LeaveOut),
        (ManagedDirectives.MinReplicas, "there is an argument for it", "Use MinReplicasToWrite"),
        ("min-replicas-max-lag min-slaves-max-lag", "the component uses the default",
            ManagedDirectives.LeaveOut));

    public static string Where(string name) => $"RedisSentinel \"{name}\"";

    /// <summary>Checks the arguments.</summary>
    public static Violations Check(string name, RedisSentinelArgs args)
    {
        var found = new Violations(Where(name));
        ValueRules.ComponentName(name, RedisSentinelLayout.SentinelWorkload(name), found);
        CheckMasterName(args.MasterName, found);
        CheckCounts(args, found);
        CheckTimes(args, found);
        ServerRules.Check(args, name, s_managed, found);
        ValueRules.Memory(
            "SentinelResources.Memory", "a Sentinel", SentinelDefaults.MinSentinelMebibytes,
            args.SentinelResources.Memory, found);
        var passwords = new PasswordRules(args.AllowWeakPasswords, found);
        passwords.OfDefaultUser(nameof(args.SentinelPassword), args.SentinelPassword);
        UserRules.Check(nameof(args.SentinelUsers), args.SentinelUsers, AclSyntax.Sentinel, passwords, found);
        if (!args.DefaultUser && args.Proxy is null && args.Users is [{ Name: var first }, ..]
            && args.SentinelUsers.All(user => user.Name != first))
        {
            found.Add(
                "RI2319", $"DefaultUser = false, and SentinelUsers lacks \"{first}\"",
                "without proxies, clients ask the Sentinels for the master, as the same user",
                $"Add \"{first}\" to SentinelUsers, with +ping +subscribe +sentinel|get-master-addr-by-name or more");
        }

        ServiceRules.Check(nameof(args.SentinelService), args.SentinelService, found);
        if (args.Proxy is { } proxy)
            CheckProxy(proxy, found);
        ServiceRules.External(args.External, found, first => first + 1);
        if (args is { Proxy: null, External: not null })
        {
            found.Add(
                "RI2320", "External is set, and there are no proxies",
                "Sentinels report names that only resolve inside the Kubernetes cluster",
                "Keep the proxies, or remove External");
        }

        return found;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(RedisSentinelSpec spec)
    {
        var found = new Violations(Where(spec.Name), Severity.Warning);
        ServerRules.WarnOfSlowSync("", spec.Storage, spec.Persistence, found);
        if (spec.MinReplicasToWrite == spec.Members - 1 && spec.MinReplicasToWrite > 0)
        {
            found.Add(
                "RI2341", $"MinReplicasToWrite = {spec.MinReplicasToWrite} of {spec.Members - 1} replicas",
                "writes stop while any member is unavailable, for example during an update",
                "Add a replica, or decrease MinReplicasToWrite");
        }

        if (spec.Storage is RedisStorage.Ephemeral || spec.Persistence.IsNone)
        {
            found.Add(
                "RI2342", "members keep their data only in their pods",
                "it is lost when all pods are unavailable at once", "Use claims and persistence, unless it is a cache");
        }

        return found;
    }

    private static void CheckProxy(RedisSentinelProxyArgs proxy, Violations found)
    {
        if (proxy.Replicas is < SentinelDefaults.MinProxies or > SentinelDefaults.MaxProxies)
        {
            found.Add(
                "RI2309", $"Proxy.Replicas = {proxy.Replicas}", "a single proxy is a single point of failure",
                $"Set it to {SentinelDefaults.MinProxies} to {SentinelDefaults.MaxProxies}, or use no proxies");
        }

        ValueRules.Image("Proxy.Image", proxy.Image, found);
        ValueRules.Memory(
            "Proxy.Resources.Memory", "HAProxy", SentinelDefaults.MinProxyMebibytes, proxy.Resources.Memory, found);
        ServiceRules.Check("Proxy.WriteService", proxy.WriteService, found);
        ServiceRules.Check("Proxy.ReadService", proxy.ReadService, found);
    }

    private static void CheckMasterName(string? name, Violations found)
    {
        if (name is not null && (name.Length is 0 or > SentinelDefaults.MaxMasterNameLength
            || !name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_')))
        {
            found.Add(
                "RI2330", $"MasterName = \"{name}\"",
                $"it must have 1 to {SentinelDefaults.MaxMasterNameLength} letters, digits, dots, hyphens and "
                + "underscores", "Choose such a name");
        }
    }

    private static void CheckCounts(RedisSentinelArgs args, Violations found)
    {
        if (args.Members is < SentinelDefaults.MinMembers or > SentinelDefaults.MaxMembers)
        {
            found.Add(
                "RI2302", $"ReplicasPerShard = {args.ReplicasPerShard}",
                "a failover needs a replica, and each replica copies all data",
                $"Set it to 1 to {SentinelDefaults.MaxMembers - 1}; for a single server, use"
                + " RedisStandalone");
        }

        if (args.Sentinels is < SentinelDefaults.MinSentinels or > SentinelDefaults.MaxSentinels
            || args.Sentinels % 2 == 0)
        {
            found.Add(
                "RI2303", $"Sentinels = {args.Sentinels}",
                "a failover needs a majority of them, and an even number tolerates no more failures than one less",
                $"Set it to an odd number from {SentinelDefaults.MinSentinels} to {SentinelDefaults.MaxSentinels}");
        }

        if (args.Quorum is { } quorum && (quorum < SentinelDefaults.MinQuorum || quorum >= args.Sentinels))
        {
            found.Add(
                "RI2304", $"Quorum = {quorum} of {args.Sentinels} Sentinels",
                "one Sentinel can be wrong, and all can't agree if one fails together with the master",
                $"Set it to {SentinelDefaults.MinQuorum} to {args.Sentinels - 1}, or leave it out for a majority");
        }

        if (args.MinReplicasToWrite is { } replicas && (replicas < 0 || replicas > args.ReplicasPerShard))
        {
            found.Add(
                "RI2307", $"MinReplicasToWrite = {replicas} and ReplicasPerShard = {args.ReplicasPerShard}",
                $"there are only {args.ReplicasPerShard} replicas, so the master would never accept writes",
                $"Set it to 0 to {args.ReplicasPerShard}");
        }
    }

    private static void CheckTimes(RedisSentinelArgs args, Violations found)
    {
        if (args.DownAfter < SentinelDefaults.MinDownAfter || args.DownAfter > SentinelDefaults.MaxDownAfter)
        {
            found.Add(
                "RI2305", FormattableString.Invariant($"DownAfter = {args.DownAfter.TotalSeconds:0.###} s"),
                "with less, slow commands cause failovers, and with more, writes fail for too long",
                "Set it to 1 s to 60 s");
        }

        if (args.FailoverTimeout < SentinelDefaults.MinFailoverTimeout
            || args.FailoverTimeout > SentinelDefaults.MaxFailoverTimeout)
        {
            found.Add(
                "RI2306", FormattableString.Invariant($"FailoverTimeout = {args.FailoverTimeout.TotalSeconds:0.###} s"),
                "replicas need time to connect to the new master, and a retry starts only after twice this time",
                "Set it to 10 s to 10 min");
        }
    }
}
