using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisSentinelArgs"/>.</summary>
internal static class RedisSentinelRules
{
    public static string Where(string name) => $"RedisSentinel \"{name}\"";

    public static Violations Check(string resourceName, RedisSentinelArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        ValueRules.ComponentName(name, RedisSentinelScope.SentinelWorkload(name), violations);
        CheckMasterName(args.MasterName, violations);
        CheckCounts(args, violations);
        CheckTimes(args, violations);
        RedisServerRules.Check(args, name, BackupTopology.Sentinel, violations);
        ValueRules.Resources(
            "SentinelResources", "a Sentinel", SentinelDefaults.MinSentinelMebibytes,
            args.SentinelResources, violations);
        var passwords = new PasswordRules(args.AllowWeakPasswords, violations);
        passwords.OfDefaultUser(nameof(args.SentinelPassword), args.SentinelPassword);
        UserRules.Check(nameof(args.SentinelUsers), args.SentinelUsers, AclSyntax.Sentinel, passwords, violations);
        CheckFirstUserAtSentinels(args, violations);
        ServiceRules.Check(nameof(args.SentinelService), args.SentinelService, violations);
        if (args.Proxy is { } proxy)
            CheckProxy(proxy, violations);
        ServiceRules.External(args.External, violations, first => first + 1);
        if (args is { Proxy: null, External: not null })
        {
            violations.AddConflict(
                "External", "there are no proxies",
                "Sentinels report names that only resolve inside the Kubernetes cluster.",
                "Keep the proxies, or remove `External`.");
        }

        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string resourceName, RedisSentinelArgs args)
    {
        var violations = new Violations(Where(resourceName));
        if (args.MinReplicasToWrite == args.Replicas && args.MinReplicasToWrite > 0)
        {
            violations.Add(
                ArgumentErrors.NoFailureTolerated, "MinReplicasToWrite",
                $"The master needs all of its replicas ({args.MinReplicasToWrite}) to accept writes.",
                remedy: "Add a replica, or decrease `MinReplicasToWrite`.");
        }

        // With neither a volume nor persistence, the user has plainly declared a cache.
        if ((args.Server.Storage is RedisStorage.Ephemeral) != args.Server.Persistence.IsNone)
        {
            violations.Add(
                ArgumentErrors.DataOnlyInPods, argument: null, "The members keep their data only in their pods.",
                "All data is lost when all pods are unavailable at once.");
        }

        WarnOfAttacks(args, violations);
        // A pool warns once for all of its shards.
        if (args.Pool is null)
            RedisServerRules.WarnOfStorage(args, violations);
        return violations;
    }

    public static Violations WarnOfAttacks(RedisSentinelArgs args, Violations violations)
    {
        var passwords = new PasswordRules(args.AllowWeakPasswords, violations);
        passwords.Warn(nameof(args.SentinelPassword), args.SentinelPassword, ifEmpty: "see the servers' addresses");
        passwords.WarnOfUsers(nameof(args.SentinelUsers), args.SentinelUsers);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy?.Image, violations);
        // The shards of a twemproxy pool have the pool's image, and the pool warns about that image once.
        return SecurityWarnings.Check(args, violations, checksImage: args.Pool is null);
    }

    /// <summary>
    /// Without the default user, the connection string has the first declared user, so the Sentinels must know that
    /// user if clients ask them for the master.
    /// </summary>
    private static void CheckFirstUserAtSentinels(RedisSentinelArgs args, Violations violations)
    {
        var asksSentinelsAsDeclaredUser = !args.DefaultUser && args.Proxy is null;
        if (!asksSentinelsAsDeclaredUser || args.Users.Count == 0)
            return;

        var firstUser = args.Users[0].Name;
        if (args.SentinelUsers.Any(user => user.Name == firstUser))
            return;

        violations.Add(
            ArgumentErrors.Missing, "SentinelUsers",
            $"The user \"{firstUser}\" is missing, and `DefaultUser` is false.",
            "Without proxies, clients ask the Sentinels for the master, as the same user.",
            $"Add \"{firstUser}\" with the rules +ping +subscribe +sentinel|get-master-addr-by-name, or more.");
    }

    private static bool IsMasterName(string name) =>
        name.Length is > 0 and <= SentinelDefaults.MaxMasterNameLength
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_');

    private static void CheckProxy(RedisSentinelProxyArgs proxy, Violations violations)
    {
        violations.RequireRange(
            "Proxy.Replicas", proxy.Replicas, 1, SentinelDefaults.MaxProxies,
            "To run without proxies, write Proxy = null, or `proxy: none` in a stack file.");
        ValueRules.Image("Proxy.Image", proxy.Image, violations);
        ValueRules.Resources(
            "Proxy.Resources", "HAProxy", SentinelDefaults.MinProxyMebibytes, proxy.Resources,
            violations);
        ServiceRules.Check("Proxy.WriteService", proxy.WriteService, violations);
        ServiceRules.Check("Proxy.ReadService", proxy.ReadService, violations);
    }

    private static void CheckMasterName(string? name, Violations violations)
    {
        if (name is not null && !IsMasterName(name))
        {
            violations.AddInvalidName(
                "MasterName", name,
                $"A master name has 1 to {SentinelDefaults.MaxMasterNameLength} letters, digits, dots, hyphens and "
                + "underscores.");
        }
    }

    private static void CheckCounts(RedisSentinelArgs args, Violations violations)
    {
        violations.RequireRange(
            "Replicas", args.Replicas, SentinelDefaults.MinMembers - 1, SentinelDefaults.MaxMembers - 1,
            "A failover needs a replica, and each replica copies all data. A single server is a RedisStandalone.");
        violations.RequireOdd(
            "Sentinels", args.Sentinels, SentinelDefaults.MinSentinels, SentinelDefaults.MaxSentinels,
            "A failover needs a majority of the Sentinels, and an even number tolerates no more failures than the odd "
            + "number below it.");
        if (args.Quorum is { } quorum)
        {
            violations.RequireRange(
                "Quorum", quorum, SentinelDefaults.MinQuorum, args.Sentinels - 1,
                "A single Sentinel can be wrong, and a Sentinel can fail together with the master. The default is a "
                + "majority.");
        }

        if (args.MinReplicasToWrite is { } replicas)
        {
            violations.RequireRange(
                "MinReplicasToWrite", replicas, 0, args.Replicas,
                "A master that needs more replicas than `Replicas` never accepts writes.");
        }
    }

    private static void CheckTimes(RedisSentinelArgs args, Violations violations)
    {
        violations.RequireRange(
            "DownAfter", args.DownAfter, SentinelDefaults.MinDownAfter, SentinelDefaults.MaxDownAfter,
            "With a shorter time, slow commands cause failovers. With a longer one, writes fail for too long.");
        violations.RequireRange(
            "FailoverTimeout", args.FailoverTimeout, SentinelDefaults.MinFailoverTimeout,
            SentinelDefaults.MaxFailoverTimeout,
            "Replicas need time to connect to the new master, and a retry only starts after twice this time.");
    }
}
