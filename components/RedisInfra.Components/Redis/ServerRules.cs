namespace RedisInfra.Components;

/// <summary>The rules for the arguments of a Redis server in any topology.</summary>
internal static class ServerRules
{
    /// <summary>Checks the arguments of a component whose servers all have the same settings.</summary>
    public static void Check(RedisServerArgs args, string name, ManagedDirectives managed, Violations found)
    {
        PodRules.Check(args, found);
        BindingRules.Check(name, args.Pod, found);
        Engines.CheckImage(args, found);
        var passwords = new PasswordRules(args.AllowWeakPasswords, found);
        passwords.OfDefaultUser("Password", args.Password);
        passwords.OfPrevious(args.Password, args.PreviousPassword);
        UserRules.Check(nameof(args.Users), args.Users, AclSyntax.Redis, passwords, found);
        DefaultUser(args, found);
        TlsRules.Check(args.Tls, found);
        Check("", args, managed, found);
        MonitoringRules.Check(args.Monitoring, found);
        BackupRules.Check(args.Backups, name, found, (null, args.Config));
        RestoreRules.Check(args.Restore, name, pool: null, found);
        TakeOverRules.Check(args, name, [args], found);
    }

    /// <param name="prefix">The text before the arguments' names: <c>Pools["alpha"].</c>, or nothing.</param>
    /// <param name="server">The server's arguments.</param>
    /// <param name="managed">The directives that the component sets itself.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Check(string prefix, IRedisServer server, ManagedDirectives managed, Violations found)
    {
        Persistence(prefix, server.Persistence, found);
        Modules(prefix, server.Modules, found);
        ValueRules.AllowDataLoss($"{prefix}AllowDataLoss", server.AllowDataLoss, found);
        ValueRules.Memory(
            $"{prefix}Resources.Memory", "Redis", ServerDefaults.MinMemoryMebibytes, server.Resources.Memory, found);
        found.Check(server.MaxMemoryPercent, percent =>
        {
            if (percent is < 10 or > 90)
            {
                found.Add(
                    "RI2009", $"{prefix}MaxMemoryPercent = {percent}",
                    "Redis needs the rest of the memory limit for buffers and copies", "Set it to 10 to 90");
            }
        });
        found.Check(server.MaxMemoryPolicy, policy =>
        {
            if (!ServerDefaults.MaxMemoryPolicies.Contains(policy))
            {
                found.Add(
                    "RI2010", $"{prefix}MaxMemoryPolicy = \"{policy}\"", "Redis has no such policy",
                    $"Use one of {string.Join(", ", ServerDefaults.MaxMemoryPolicies)}");
            }
        });
        found.Check(server.Config, config =>
        {
            foreach (var (directive, value) in config.OrderBy(pair => pair.Key, StringComparer.Ordinal))
                Directive(prefix, directive, value, managed, found);
        });
        StorageRules.Check(prefix, server.Storage, found);
    }

    private static void DefaultUser(RedisServerArgs args, Violations found)
    {
        if (args.DefaultUser)
            return;
        if (args.Users.Count == 0)
        {
            found.Add(
                "RI2033", "DefaultUser = false and Users is empty", "no application could log in", "Add a user");
        }

        if (args.Password is not null)
        {
            found.Add(
                "RI2034", "DefaultUser = false and Password is set", "only the default user has it",
                "Remove Password, and set the passwords of Users");
        }
    }

    private static void Persistence(string prefix, RedisPersistence persistence, Violations found)
    {
        if (!persistence.Snapshots)
            return;
        if (persistence.SnapshotRules.Count is < 1 or > ServerDefaults.MaxSnapshotRules)
        {
            found.Add(
                "RI2023", $"{prefix}Persistence.SnapshotRules has {persistence.SnapshotRules.Count} rules",
                "snapshots need 1 to 16 rules",
                $"Change the number of rules, or set {prefix}Persistence.Snapshots to false");
        }

        foreach (var rule in persistence.SnapshotRules)
        {
            if (rule.Changes >= 1 && ServerDefaults.IsSnapshotTime(rule.After))
                continue;
            found.Add(
                "RI2024", FormattableString.Invariant(
                    $"{prefix}Persistence.SnapshotRules has {rule.After.TotalSeconds:0.###} s, {rule.Changes} changes"),
                "a rule needs whole seconds and at least 1 change", "Use 1 s to 7 days, and 1 or more changes");
        }
    }

    /// <summary>Warns if writes wait for an NFS server.</summary>
    public static void WarnOfSlowSync(
        string prefix, RedisStorage storage, RedisPersistence persistence, Violations found)
    {
        if (storage is not RedisStorage.Nfs)
            return;
        if (persistence.AppendOnly == AofSync.Always)
        {
            found.Add(
                "RI2050", $"{prefix}Storage is NFS and AppendOnly = Always", "every write waits for the NFS server",
                "Use AofSync.EverySecond, or claims of a block storage class");
        }
        else if (persistence.AppendOnly != AofSync.Off)
        {
            found.Add(
                "RI2621", $"{prefix}Storage is NFS and AppendOnly = {persistence.AppendOnly}",
                "all clients wait while the NFS server is slow",
                "Use snapshots or claims of a block storage class, unless your clients can wait");
        }
    }

    private static void Modules(string prefix, IReadOnlyList<RedisModule> modules, Violations found)
    {
        foreach (var (path, args) in modules)
        {
            if (!path.StartsWith('/') || path.Any(c => c is <= ' ' or '"' or '\'' or '\\'))
            {
                found.Add(
                    "RI2031", $"{prefix}Modules has \"{path}\"", "this isn't an absolute path without spaces or quotes",
                    "Use the path of the module's file in the image");
            }

            if (args.AsSpan().IndexOfAny('\r', '\n') >= 0)
            {
                found.Add(
                    "RI2016", $"{prefix}Modules[\"{path}\"].Args has several lines",
                    "a directive of redis.conf has only one line", "Write the arguments on one line");
            }
        }

        foreach (var twice in modules.GroupBy(module => module.Path).Where(group => group.Count() > 1))
        {
            found.Add(
                "RI2032", $"{prefix}Modules has \"{twice.Key}\" {twice.Count()} times",
                "a server doesn't start if it has to load a module twice", "Keep one of them");
        }
    }

    private static void Directive(
        string prefix, string directive, string value, ManagedDirectives managed,
        Violations found)
    {
        if (directive.Length == 0 || !directive.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_'))
        {
            found.Add(
                "RI2014", $"{prefix}Config has \"{directive}\"",
                "a directive is one word of letters, digits and hyphens", "Use the name from redis.conf");
        }
        else if (managed.Find(directive) is var (why, fix))
        {
            found.Add("RI2015", $"{prefix}Config sets \"{directive}\"", why, fix);
        }
        else if (value.Length == 0 || value.AsSpan().IndexOfAny('\r', '\n') >= 0)
        {
            found.Add(
                "RI2016", $"{prefix}Config[\"{directive}\"] is empty or has several lines",
                "a directive of redis.conf has only one line",
                "Write its values on one line; use \"\" for an empty value");
        }
        else if (directive.ToLowerInvariant() is "cluster-replica-validity-factor" or "cluster-slave-validity-factor"
            && !(int.TryParse(value.Trim(' ', '"', '\''), out var factor) && factor is >= 1 and <= 100_000))
        {
            found.Add(
                "RI3550", $"{prefix}Config sets \"{directive}\" to {value}",
                "without a limit, a replica that has never copied its master could replace it, and delete its keys",
                "Remove it, or use a number from 1 to 100000");
        }
    }
}
