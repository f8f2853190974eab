using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>The rules for the arguments of a Redis server in any topology.</summary>
internal static class RedisServerRules
{
    /// <summary>Checks the arguments of a component whose servers all have the same settings.</summary>
    public static void Check(RedisServerTopologyArgs args, string name, BackupTopology topology, Violations violations)
    {
        CheckPodsAndPasswords(args, name, violations);
        DefaultUser(args, violations);
        TlsRules.Check(args.Tls, violations);
        Check(args, args.Image, topology, violations);
        CheckFeatures(args, name, violations);
    }

    public static void CheckPodsAndPasswords(RedisComponentArgs args, string name, Violations violations)
    {
        RedisPodRules.Check(args, violations);
        BindingRules.Check(name, args.Pod, violations);
        Engines.CheckImage(args, violations);
        var passwords = new PasswordRules(args.AllowWeakPasswords, violations);
        passwords.OfDefaultUser("Password", args.Password);
        passwords.OfPrevious(args.Password, args.PreviousPassword);
        UserRules.Check(nameof(args.Users), args.Users, AclSyntax.Redis, passwords, violations);
    }

    public static void CheckFeatures(RedisTopologyArgs args, string name, Violations violations)
    {
        MonitoringRules.Check(args.Monitoring, violations);
        BackupRules.Check(args.Backups, name, args.Servers, violations);
        foreach (var server in args.Servers)
            RestoreRules.Check(server, name, violations);
        TakeoverRules.Check(args, name, violations);
    }

    /// <param name="server">The server's arguments.</param>
    /// <param name="image">The server's image.</param>
    /// <param name="topology">The topology, which decides which directives are refused.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void Check(IRedisServer server, Input<string> image, BackupTopology topology, Violations violations)
    {
        var prefix = server.Prefix;
        Persistence(prefix, server.Args.Persistence, violations);
        Modules(prefix, server.Args.Modules, image, violations);
        ValueRules.AllowDataLoss($"{prefix}AllowDataLoss", server.Args.AllowDataLoss, violations);
        ValueRules.Resources(
            $"{prefix}Resources", "Redis", ServerDefaults.MinMemoryMebibytes, server.Args.Resources,
            violations);
        if (server.Args.MaxMemoryPercent is { } percent)
        {
            violations.RequireRange(
                $"{prefix}MaxMemoryPercent", percent, 10, 90,
                "Redis needs the rest of the memory limit for buffers and copies.");
        }

        DirectiveRules.Check(server, topology, violations);
        StorageRules.Check($"{prefix}Storage.", server.Args.Storage, violations);
    }

    private static void DefaultUser(RedisServerTopologyArgs args, Violations violations)
    {
        if (args.DefaultUser)
            return;
        var named = RedisUsers.Named(args.Users);
        if (named.Count == 0)
            violations.AddMissing("Users", "`DefaultUser` is false, so no application could log in.", "Add a user.");
        if (named.Count < args.Users.Count)
        {
            violations.AddConflict(
                "Users[\"default\"]", "`DefaultUser` is false", "That user can't log in.", "Remove this entry.");
        }

        if (args.Password is not null || args.PasswordSecret is not null)
        {
            var argument = args.Password is null ? nameof(args.PasswordSecret) : nameof(args.Password);
            violations.AddConflict(
                argument, "`DefaultUser` is false", "Only the default user has this password.",
                $"Remove `{argument}`, and set the passwords of `Users`.");
        }
    }

    private static void Persistence(string prefix, RedisPersistence persistence, Violations violations)
    {
        if (!persistence.Snapshots)
            return;
        var argument = $"{prefix}Persistence.SnapshotRules";
        var rules = persistence.SnapshotRules;
        if (rules.Count > ServerDefaults.MaxSnapshotRules)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument, $"There are {rules.Count} rules for snapshots.",
                remedy: $"Use at most {ServerDefaults.MaxSnapshotRules} rules.");
        }

        foreach (var (index, rule) in rules.Index())
        {
            violations.RequireWholeSeconds(
                $"{argument}[{index}].After", rule.After, ServerDefaults.OneSecond, ServerDefaults.MaxSnapshotTime);
            violations.RequireAtLeast($"{argument}[{index}].Changes", rule.Changes, 1);
        }
    }

    /// <summary>Warns if the volume is too small for the files of a full server. NFS doesn't enforce a size.</summary>
    public static void WarnOfStorage(IRedisServer server, Violations violations)
    {
        var writesFiles = !server.Args.Persistence.IsNone || server.HasReplicas;
        if (!writesFiles || server.Args.Storage is RedisStorage.Nfs)
            return;

        violations.Check<ServerConfigValues>(
            ServerConfig.ValuesOf(server),
            config =>
                violations.Check(VolumeBuilder.SizeOf(server.Args.Storage), size => Compare(config.Budget, size)));

        void Compare(MemoryBudget budget, string declared)
        {
            var files = MemoryBudget.Files(budget.Data, persists: !server.Args.Persistence.IsNone);
            if (!Quantity.TryParse(declared, out var size) || files <= size.Bytes)
                return;
            violations.Add(
                ArgumentErrors.SmallVolume, $"{server.Prefix}Storage",
                $"The volume has {Amounts.Bytes(size.Bytes)}, and the files of a server that is full with "
                    + $"{Amounts.Bytes(budget.Data)} of data can take {Amounts.Bytes(files)}.");
        }
    }

    private static void Modules(
        string prefix, IReadOnlyList<RedisModule> modules, Input<string> image, Violations violations)
    {
        foreach (var (name, args) in modules)
        {
            if (OfficialModule.Find(name) is not null)
            {
                violations.Check(image, known => CheckHasModule($"{prefix}Modules", name, known, violations));
            }
            else if (!name.StartsWith('/') || name.Any(c => c is <= ' ' or '"' or '\'' or '\\'))
            {
                violations.AddMalformed(
                    $"{prefix}Modules", name, "the name of a module, or an absolute path without spaces or quotes",
                    "Use json, search, bloom, timeseries, or the path of the module's file in the image.");
            }

            if (args.AsSpan().IndexOfAny('\r', '\n') >= 0)
            {
                violations.Add(
                    ArgumentErrors.InvalidValue, $"{prefix}Modules[\"{name}\"].Args", "The value has several lines.",
                    remedy: "Write the module's arguments on one line.");
            }
        }

        violations.RequireUnique(
            $"{prefix}Modules", modules.Select(module => module.Path),
            "A server doesn't start if it has to load a module twice.");
    }

    private static void CheckHasModule(string argument, string module, string image, Violations violations)
    {
        if (ServerVersion.OfImage(image) is not ({ IsValkey: true } or { Major: < 8 }))
            return;
        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"The image {image} doesn't contain the module {module}.",
            remedy: "Use Redis 8, or the path of the module's file in an image that has it.");
    }
}
