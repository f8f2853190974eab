using System.Collections.Immutable;
using RedisInfra.Model.Placement;

namespace RedisInfra.Components;

/// <summary>The validated plain arguments.</summary>
internal sealed record RedisSentinelSpec(
    string Name, int Members, int Sentinels, int Quorum, TimeSpan DownAfter, TimeSpan FailoverTimeout,
    int MinReplicasToWrite, DataStorage Storage, RedisPersistence Persistence, int Proxies,
    string MasterName)
{
    public bool HasProxies => Proxies > 0;

    public static RedisSentinelSpec From(string name, RedisSentinelArgs args) => new(
        name,
        args.Members,
        args.Sentinels,
        Quorum: args.Quorum ?? Majority(args.Sentinels),
        args.DownAfter,
        args.FailoverTimeout,
        MinReplicasToWrite: args.MinReplicasToWrite ?? 0,
        args.Storage,
        args.Persistence,
        Proxies: args.Proxy?.Replicas ?? 0,
        MasterName: args.MasterName ?? name);

    /// <summary>The members and the Sentinels, as their placement is judged.</summary>
    public DeclaredGroup ToGroup() => new(GroupKind.SentinelSet, Name, Shards: 1, Members)
    {
        SentinelWorkload = RedisSentinelLayout.SentinelWorkload(Name),
        Sentinels = Sentinels,
        Quorum = Quorum,
        MinReplicasToWrite = MinReplicasToWrite,
    };

    public static int Majority(int sentinels) => (sentinels / 2) + 1;
}

/// <summary>The names of the objects, computed from the spec.</summary>
internal sealed record RedisSentinelLayout(
    string WorkloadName, string NodesName, string SentinelName, string SentinelNodesName, string ProxyName,
    string WriteName, string ReadName, string AuthSecretName, string SentinelAuthSecretName, string SetName,
    ImmutableArray<string> MemberPods, ImmutableArray<string> SentinelPods, string MasterName)
{
    public string ExternalName => $"{WorkloadName}-external";

    public static RedisSentinelLayout From(RedisSentinelSpec spec) => new(
        WorkloadName: spec.Name,
        NodesName: $"{spec.Name}-nodes",
        SentinelName: SentinelWorkload(spec.Name),
        SentinelNodesName: $"{spec.Name}-sentinels",
        ProxyName: $"{spec.Name}-proxy",
        WriteName: spec.Name,
        ReadName: $"{spec.Name}-read",
        AuthSecretName: $"{spec.Name}-auth",
        SentinelAuthSecretName: $"{spec.Name}-sentinel-auth",
        SetName: $"{spec.Name}-set",
        MemberPods: Pods(spec.Name, spec.Members),
        SentinelPods: Pods(SentinelWorkload(spec.Name), spec.Sentinels),
        spec.MasterName);

    public static string SentinelWorkload(string name) => $"{name}-sentinel";

    private static ImmutableArray<string> Pods(string workload, int count) =>
        [.. Enumerable.Range(0, count).Select(index => $"{workload}-{index}")];
}
