using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Files;

namespace RedisInfra.Components;

/// <summary>The values of redis.conf that can be outputs of other resources, and the modules.</summary>
internal sealed record ServerConfigValues(
    Quantity Memory, int? MaxMemoryPercent, ImmutableDictionary<string, string> RestartDirectives,
    IReadOnlyList<RedisModule> Modules)
{
    /// <summary>Whether the server belongs to a shard of a twemproxy pool.</summary>
    public bool IsBehindTwemproxy { get; init; }

    /// <inheritdoc cref="RedisServerArgs.MemoryGuard"/>
    public bool MemoryGuard { get; init; } = true;

    /// <summary>Whether an AOF or a replica keeps the keys if the server is killed.</summary>
    public bool SurvivesKill { get; init; } = true;

    public MemoryBudget Budget
    {
        get
        {
            var reliesOnGuard = Guard == GuardMode.On && SurvivesKill;
            var budget = MemoryBudget.Create(Memory.Bytes, MaxMemoryPercent, reliesOnGuard);
            return IsBehindTwemproxy ? budget.BehindTwemproxy() : budget;
        }
    }

    public DeclaredMemory Declared => new(Memory.Bytes, Guard, MemoryBudget.SafeData(Memory.Bytes));

    /// <summary>The budget that pods get, as lines of redis.conf. A declared percentage is a live setting.</summary>
    public string PodBudget
    {
        get
        {
            var conf = new RedisConf();
            conf.Budget(this with { MaxMemoryPercent = null });
            return $"{conf}{Declared.ConfigLine}";
        }
    }

    /// <summary>Behind twemproxy, all clients share connections with short timeouts, so a pause fails them.</summary>
    public GuardMode Guard => (MemoryGuard, IsBehindTwemproxy) switch
    {
        (false, _) => GuardMode.Off,
        (true, true) => GuardMode.WithoutPauses,
        _ => GuardMode.On,
    };

    /// <summary>The number that the user has declared for a directive; null if there is none.</summary>
    public long? AmountOf(string directive) => ConfigText.AmountOf(RestartDirectives.GetValueOrDefault(directive, ""));

    /// <summary>The number of databases that clients can use.</summary>
    public int DatabasesIn(BackupTopology topology) => topology switch
    {
        BackupTopology.Twemproxy or BackupTopology.Cluster => 1,
        _ => (int?)AmountOf("databases") ?? ServerLimits.UsualDatabases,
    };
}

/// <summary>The redis.conf of a server.</summary>
internal static class ServerConfig
{
    /// <summary>
    /// The other files of the server's pod, by name. The only file is cli.sh, which is for people and never runs
    /// automatically.
    /// </summary>
    public static IReadOnlyDictionary<string, string> Scripts { get; } = PodScripts.Load("Pods/scripts/cli.sh");

    /// <summary>A topology with replicas adds its own directives in <paramref name="addReplication"/>.</summary>
    public static string Render(
        RedisStorage storage, RedisPersistence persistence, ServerConfigValues values,
        Action<RedisConf>? addReplication = null)
    {
        var conf = new RedisConf();
        conf.Network();
        addReplication?.Invoke(conf);
        // An agent only starts its guard with the pod, so another mode must change this file.
        conf.Section($"Memory: the agent adds the budget for the limit of this pod. Its guard is {values.Guard}.");
        conf.Persistence(storage, persistence);
        if (addReplication is not null)
        {
            conf.Section("The time that a stopping master waits for lagging replicas.");
            conf.Line("shutdown-timeout", ServerDefaults.ShutdownSeconds);
        }

        conf.AddModulesAndDirectives(values.RestartDirectives, values.Modules);
        conf.Gate();
        return conf.ToString();
    }

    /// <summary>Declares the files of the servers' pods.</summary>
    public static VersionedConfig Declare(
        RedisScope scope, IRedisServer server, Action<RedisConf>? addReplication = null)
    {
        var values = ValuesOf(scope.Namespace, server);
        var text = values.Apply(known => Render(server.Args.Storage, server.Args.Persistence, known, addReplication));
        var workload = server.PoolName is { } pool ? scope.ObjectName(pool) : scope.Name;
        var selector = Labels.Selector(scope.Name, pool: server.PoolName);
        var config = VersionedConfig.Create(scope, workload, selector, "redis.conf", text, Scripts);
        return config with { Budget = values.Apply(known => known.PodBudget) };
    }

    /// <summary>
    /// The declared settings that the data check compares with the servers' data before they restart.
    /// </summary>
    public static Output<DataCheckSpec> CheckOf(RedisScope scope, IRedisServer server, int masters = 1) => Output
        .Tuple(ValuesOf(scope.Namespace, server), scope.Args.Image.ToOutput())
        .Apply(values =>
        {
            var (config, image) = values;
            return new DataCheckSpec(image, config.Memory.Bytes)
            {
                Deployment = scope.DeploymentName,
                MaxMemory = config.Budget.Data,
                Backlog = config.AmountOf("repl-backlog-size"),
                Policy = server.Args.MaxMemoryPolicy.Word(),
                Databases = (int?)config.AmountOf("databases") ?? ServerLimits.UsualDatabases,
                Masters = masters,
                HasNoAof = server.Args.Persistence.AppendOnly == RedisAofSync.Off ? true : null,
                IsPool = server.IsBehindTwemproxy,
                Modules = [.. server.Args.Modules.Select(module => module.Path)],
                AllowDataLoss = server.Args.AllowedLosses ?? "",
            };
        });

    /// <param name="accepted">Known when all inputs are accepted, so that refused inputs aren't used.</param>
    /// <param name="server">The server's arguments.</param>
    public static Output<ServerConfigValues> ValuesOf(Output<string> accepted, IRedisServer server) =>
        ValuesOf(server).After(accepted);

    /// <summary>The same values without the wait for the namespace, which a first preview may not know.</summary>
    public static Output<ServerConfigValues> ValuesOf(IRedisServer server)
    {
        var args = server.Args;
        return Output.Tuple(args.EffectiveResources.Memory.ToOutput(), DeclaredDirective.ValuesOf(server))
            .Apply(values =>
            {
                var (memory, config) = values;
                return new ServerConfigValues(
                    memory, args.MaxMemoryPercent, LiveSettings.RestartDirectives(config), args.Modules)
                {
                    IsBehindTwemproxy = server.IsBehindTwemproxy,
                    MemoryGuard = args.MemoryGuard,
                    SurvivesKill = server.HasReplicas || args.Persistence.AppendOnly != RedisAofSync.Off,
                };
            });
    }

    /// <summary>
    /// Whether the agent requests the CPU for the memory guard. The percentage doesn't count, because it changes live.
    /// </summary>
    public static Output<bool> IsGuarded(IRedisServer server) => server.Args.EffectiveResources.Memory.Apply(
        memory => server.Args.MemoryGuard && MemoryBudget.IsLargeEnoughForGuard(memory.Bytes));
}
