using System.Reflection;
using Pulumi;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>
/// Changes every argument of every topology, and compares the preview with what the argument declares. The tests of
/// each topology make sure that its list has every argument.
/// </summary>
[Trait("Category", "Default")]
public sealed class OnChangeTests
{
    private static readonly RedisStorage.Nfs s_nfs = new() { Server = "nfs.example", Path = "/a" };

    private static readonly string[] s_ofRing =
        ["Pool.Shards", "Pool.Weights", "Pool.Hash", "Pool.HashTag", "Pool.Distribution"];

    private static readonly Dictionary<string, Action<RedisServerTopologyArgs>> s_inStorage = new()
    {
        ["Server.Storage.Size"] = args => args.Server.Storage = new RedisStorage.Claims { Size = "9Gi" },
        ["Server.Storage.StorageClass"] = args =>
            args.Server.Storage = new RedisStorage.Claims { StorageClass = "fast" },
        ["Server.Storage.RetentionPolicy"] = args =>
            args.Server.Storage = new RedisStorage.Claims { RetentionPolicy = RedisRetentionPolicy.Delete },
        ["Server.Storage.Server"] = args =>
            args.Server.Storage = new RedisStorage.Nfs { Server = "other", Path = s_nfs.Path },
        ["Server.Storage.Path"] = args =>
            args.Server.Storage = new RedisStorage.Nfs { Server = s_nfs.Server, Path = "/b" },
        ["Server.Storage.ExportPerMember"] = args => args.Server.Storage =
            new RedisStorage.Nfs { Server = s_nfs.Server, Path = s_nfs.Path, ExportPerMember = true },
        ["Server.Storage.MountOptions"] = args => args.Server.Storage =
            new RedisStorage.Nfs { Server = s_nfs.Server, Path = s_nfs.Path, MountOptions = new() { "hard", "sync" } },
        ["Server.Storage.SizeLimit"] = args => args.Server.Storage = new RedisStorage.Ephemeral { SizeLimit = "9Gi" },
    };

    /// <summary>Another value for arguments that can't be left out.</summary>
    private static readonly Dictionary<string, Action<dynamic>> s_others = new()
    {
        ["Server.Storage.Server"] = args => args.Server.Storage = s_nfs,
        ["Server.Storage.Path"] = args => args.Server.Storage = s_nfs,
        ["External.Type"] = args => args.External =
            new RedisExternalArgs { Type = RedisServiceType.NodePort, Host = "nodes.example", FirstNodePort = 30400 },
        ["Backups.ScratchSize"] = args => args.Backups.ScratchSize = (Input<string>)"1Gi",
        ["Server.Restore.ScratchSize"] = args => args.Server.Restore.ScratchSize = (Input<string>)"1Gi",
        ["Server.Restore.Files"] = args => args.Server.Restore.Files = (List<string>)["other.rdb"],
        ["Takeover.Service"] = args => args.Takeover.Service = (Input<string>)"third",
        ["Takeover.Nodes"] = args => args.Takeover.Nodes = (InputList<string>)"third:6379",
        ["Takeover.NutcrackerFile"] = args => args.Takeover.NutcrackerFile = (Input<string>)"third.yml",
        ["Takeover.Deployment"] = args => args.Takeover.Deployment = (Input<string>)"third",
        ["External.Host"] = args => args.External.Host = (Input<string>)"other.example",
        ["External.FirstNodePort"] = args => args.External.FirstNodePort = 30600,
    };

    private static RedisUserArgs UserWithSecret =>
        new() { Name = "app", PasswordSecret = new() { Name = "shop", Key = "redis" } };

    [Fact]
    public async Task Preview_EachArgumentChanged_IsWhatItDeclares()
    {
        var seen = new List<(PropertyInfo Argument, ArgumentChange Change, ChangeKind Kinds)>();
        foreach (var change in All())
            seen.Add((change.Argument, change, await change.PreviewAsync()));

        var wrong = from one in seen
                    group one by $"{one.Argument.DeclaringType!.Name}.{one.Argument.Name}" into same
                    let declared = same.First().Argument.GetCustomAttribute<OnChangeAttribute>()?.Kinds
                    let found = same.Aggregate(default(ChangeKind), (all, one) => all | one.Kinds)
                    where found != declared
                    select $"{same.Key} does {found}, but declares {declared}: "
                        + string.Join("; ", same.DistinctBy(one => one.Kinds).Select(one => (one.Change, one.Kinds)));
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    private static IEnumerable<ArgumentChange> All() =>
    [
        .. Of(() => new RedisClusterArgs(), Cluster.ArgsTests.Changes),
        .. Of(() => new RedisSentinelArgs(), Sentinel.ArgsTests.Changes),
        .. Of(() => new RedisStandaloneArgs(), Standalone.ArgsTests.Changes),
        .. Of(Twemproxy.Variants.Default, Twemproxy.ArgsTests.Changes),
        .. Of(() => new ZookeeperEnsembleArgs(), Zookeeper.ArgsTests.Changes),
        .. Of<RedisServerTopologyArgs>(() => new RedisClusterArgs(), s_inStorage),
        .. Of<RedisServerTopologyArgs>(() => new RedisStandaloneArgs(), s_inStorage),

        // Changes that do something else than the first of their argument.
        .. Of(() => new RedisStandaloneArgs(), new()
        {
            ["Server.Config"] = args => args.Server.Config = new() { ["databases"] = "32" },
            ["Server.Persistence"] = args => args.Server.Persistence = RedisPersistence.None,
            ["Server.Storage.Size"] = args => args.Server.Storage =
            new RedisStorage.Nfs { Server = s_nfs.Server, Path = s_nfs.Path, Size = "9Gi" },
            ["Tls"] = args => args.Tls = new(),
        }),
        .. Of(Twemproxy.Variants.Default, new()
        {
            ["Pool.Server.Config"] = args => args.Pools[0].Server.Config = new() { ["tcp-backlog"] = "600" },
            ["Pool.Server.Persistence"] = args => args.Pools[0].Server.Persistence = RedisPersistence.None,
            ["Tls"] = args => args.Tls = new(),
        }),
        .. Of(
            () => Pool(pool => pool.OnRingChange = TwemproxyRingChange.Remap),
            Twemproxy.ArgsTests.Changes.Where(change => s_ofRing.Contains(change.Key)).ToDictionary()),
        .. Of(() => Pool(pool => pool.ReplicasPerShard = 1), new()
        {
            ["Pool.ReplicasPerShard"] = args => args.Pools[0].ReplicasPerShard = 2,
        }),
        new("Tls.Issuer", () => new RedisStandaloneArgs(), args =>
            ((RedisStandaloneArgs)args).Tls = new() { Issuer = "a" })
        {
            Other = args => ((RedisStandaloneArgs)args).Tls!.Issuer = "other",
        },
        .. Of(() => new ZookeeperEnsembleArgs(), new() { ["Tls"] = args => args.Tls = new() }),
        .. Of(() => new RedisClusterArgs(), new() { ["Tls"] = args => args.Tls = new() }),
        .. Of(() => new RedisSentinelArgs(), new() { ["Tls"] = args => args.Tls = new() }),
        .. Of(() => new RedisClusterArgs(), new() { ["External"] = args => args.External = new() }),
        .. Of(() => new RedisSentinelArgs(), new()
        {
            ["Users"] = args => args.Users = [UserWithSecret],
            ["SentinelUsers"] = args => args.SentinelUsers = [UserWithSecret],
        }),
        .. Of(() => new RedisSentinelArgs(), new() { ["External"] = args => args.External = new() }),
        .. Of(
            () => new RedisStandaloneArgs { Monitoring = new() },
            Monitoring.ArgsTests.Changes.Where(change => change.Key != "Resources").ToDictionary(
                change => $"Monitoring.{change.Key}",
                change => new Action<RedisStandaloneArgs>(args => change.Value(args.Monitoring!)))),
        .. Of(
            () => new RedisStandaloneArgs { Backups = Backups.ArgsTests.Usual() },
            Backups.ArgsTests.Changes.ToDictionary(
                change => $"Backups.{change.Key}",
                change => new Action<RedisStandaloneArgs>(args => change.Value(args.Backups!)))),
        .. Of(
            () => new RedisStandaloneArgs { Server = { Restore = Backups.RestoreTests.Usual() } },
            Backups.RestoreTests.Changes.ToDictionary(
                change => $"Server.Restore.{change.Key}",
                change => new Action<RedisStandaloneArgs>(args => change.Value(args.Server.Restore!)))),
        .. Of(
            () => new RedisStandaloneArgs { Takeover = new() { Service = "old" } },
            Takeover.TakeoverTests.Changes.ToDictionary(
                change => $"Takeover.{change.Key}",
                change => new Action<RedisStandaloneArgs>(args => change.Value(args.Takeover!)))),
    ];

    private static TwemproxyPoolArgs Pool(Action<TwemproxyServerPoolArgs> change)
    {
        var args = Twemproxy.Variants.Default();
        change(args.Pools[0]);
        return args;
    }

    private static IEnumerable<ArgumentChange> Of<T>(Func<T> create, Dictionary<string, Action<T>> changes)
        where T : RedisInfraArgs => changes.Select(
        change => new ArgumentChange(change.Key, create, args => change.Value((T)args))
        {
            Other = s_others.GetValueOrDefault(change.Key),
        });
}
