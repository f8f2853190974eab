using System.Collections;
using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Storage;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>What a preview finds out from two declarations, with the provider's checks but without a cluster.</summary>
internal static class ChangePreview
{
    /// <summary>Resources that only check, or that act because of others.</summary>
    private static readonly string[] s_passive =
    [
        "Preflight", "ClusterIdentityCheck", "HealthCheck", "BackupCheck", "DataCheck", "NfsCheck",
        "twemproxy Drain", "twemproxy Topology", "restoreLock DataImportCheck",
    ];

    public static async Task<ChangeKind> OfAsync(ClusterRun before, ClusterRun after)
    {
        var now = after.Mocks.Requests.ToDictionary(one => (one.Type, one.Name));
        var kinds = before.Mocks.Requests.Count == now.Count ? ChangeKind.Nothing : ChangeKind.Live;
        foreach (var old in before.Mocks.Requests)
        {
            var desired = now.GetValueOrDefault((old.Type, old.Name));
            if (desired is not null && Same(old.Inputs, desired.Inputs))
                continue;
            if (desired is not null && await IsRefusedAsync(old, desired))
                return ChangeKind.Refused;
            if (desired is not null && await IsIgnoredConsentAsync(old, desired))
                continue;
            kinds |= Of(old, desired);
        }

        var heavy = kinds & ~(ChangeKind.Nothing | ChangeKind.Live);
        return heavy != 0 ? heavy : kinds.HasFlag(ChangeKind.Live) ? ChangeKind.Live : ChangeKind.Nothing;
    }

    /// <summary>The resources that a preview shows as replaced.</summary>
    public static async Task<List<string>> ReplacedAsync(ClusterRun before, ClusterRun after)
    {
        var now = after.Mocks.Requests.ToDictionary(request => (request.Type, request.Name));
        var replaced = new List<string>();
        foreach (var old in before.Mocks.Requests)
        {
            if (now.TryGetValue((old.Type, old.Name), out var desired) && await IsReplacedAsync(old, desired))
                replaced.Add($"{KindOf(old)} {old.Name}");
        }
        return replaced;
    }

    /// <summary>Every change of a Kubernetes object counts, unless it is known to be an update.</summary>
    private static async Task<bool> IsReplacedAsync(MockResourceArgs old, MockResourceArgs desired)
    {
        if (Same(old.Inputs, desired.Inputs))
            return false;
        if (old.Type!.StartsWith("redisinfra:", StringComparison.Ordinal))
            return (await DiffAsync(old, desired)).Replaces is { Count: > 0 };

        string[]? mutable = KindOf(old) switch
        {
            "StatefulSet" or "Deployment" => ["replicas", "template"],
            "NetworkPolicy" => ["ingress", "egress"],
            "CronJob" => ["jobTemplate"],
            _ => null,
        };
        return mutable is null || !Same(SpecOf(old).RemoveRange(mutable), SpecOf(desired).RemoveRange(mutable));

        static ImmutableDictionary<string, object> SpecOf(MockResourceArgs resource) =>
            (ImmutableDictionary<string, object>)resource.Inputs["spec"];
    }

    /// <summary>Whether a drain only gets another consent code, for which the provider doesn't update it.</summary>
    private static async Task<bool> IsIgnoredConsentAsync(MockResourceArgs old, MockResourceArgs desired) =>
        KindOf(old).EndsWith("Drain")
        && Same(old.Inputs.Remove("allowDataLoss"), desired.Inputs.Remove("allowDataLoss"))
        && (await DiffAsync(old, desired)).Diffs is { Count: 0 };

    private static Task<DiffResponse> DiffAsync(MockResourceArgs old, MockResourceArgs desired)
    {
        var urn = new Urn($"urn:pulumi:dev::shop::{old.Type}::{old.Name}");
        var request = new DiffRequest(urn, "id", Bag(old.Inputs), Bag(desired.Inputs), [], Bag(old.Inputs));
        return ClusterFor(old).Provider(new()).Diff(request, default);
    }

    private static ChangeKind Of(MockResourceArgs old, MockResourceArgs? desired) => (KindOf(old), desired) switch
    {
        ("twemproxy Drain", null) => ChangeKind.LosesData,
        (_, null) => ChangeKind.Live,
        ("StatefulSet" or "Deployment", _)
            when !Same(At(old, "spec", "template"), At(desired, "spec", "template")) => ChangeKind.Restart,
        ("twemproxy Drain", _) when Ring(old) != Ring(desired) =>
            At(desired, "spec", "onChange") is "remap" ? ChangeKind.LosesData : ChangeKind.MovesData,
        ("cluster Drain", _) when Shards(old) != Shards(desired) => ChangeKind.MovesData,
        ("cluster Drain" or "cluster Topology", _)
            when !Same(At(old, "spec", "balance"), At(desired, "spec", "balance")) => ChangeKind.MovesData,
        ("DataCheck", _) when MaxMemory(desired) < MaxMemory(old)
            || (At(old, "spec", "persists"), At(desired, "spec", "persists")) is (true, false) => ChangeKind.LosesData,
        // The PVC templates of a StatefulSet are compared there.
        ("Volumes", _) when At(old, "spec", "pods") is IEnumerable<object> pods && pods.Any() => ChangeKind.Nothing,
        // The input "kubernetes" only says how the provider gets there.
        _ => s_passive.Contains(KindOf(old))
            || Same(old.Inputs.Remove("kubernetes"), desired.Inputs.Remove("kubernetes"))
            ? ChangeKind.Nothing : ChangeKind.Live,
    };

    private static async Task<bool> IsRefusedAsync(MockResourceArgs old, MockResourceArgs desired)
    {
        if (KindOf(old) is not ("Preflight" or "Volumes") && !KindOf(old).EndsWith("Drain"))
            return false;
        var urn = new Urn($"urn:pulumi:dev::shop::{old.Type}::{old.Name}");
        var provider = ClusterFor(old).ProviderAfterPreflight(new(), Bag(desired.Inputs));
        var answer = await provider.Check(new CheckRequest(urn, Bag(old.Inputs), Bag(desired.Inputs), []), default);
        return answer.Failures is { Count: > 0 };
    }

    /// <summary>A cluster that only has the PVCs that <paramref name="old"/> has declared.</summary>
    private static FakeKubernetes ClusterFor(MockResourceArgs old)
    {
        if (KindOf(old) != "Volumes")
            return new FakeKubernetes { ConnectFailure = new IOException("no cluster") };

        var inputs = Bag(old.Inputs);
        var spec = inputs.Require<VolumesSpec>("spec");
        var cluster = new FakeKubernetes();
        cluster.AddDefaultStorageClass("usual");
        foreach (var claim in spec.Claims)
        {
            foreach (var name in spec.NamesOf(claim))
                cluster.AddPvc(name, "8Gi", claim.StorageClass ?? "usual", KubernetesSettings.In(inputs)!.Namespace);
        }

        return cluster;
    }

    /// <summary>Everything that decides where keys are: the servers without their hosts, and how keys are hashed.
    /// </summary>
    private static string Ring(MockResourceArgs drain)
    {
        var pool = Bag(drain.Inputs).Require<PoolSpec>("spec");
        var shards = pool.Shards.Select(shard => $"{shard.Name}:{shard.Weight}");
        return $"{string.Join(' ', shards)} {pool.Hash} {pool.HashTag} {pool.Distribution}";
    }

    private static int Shards(MockResourceArgs drain) =>
        Bag(drain.Inputs).Require<ClusterSpec>("spec").Desired.Shards.Length;

    /// <summary>The last part of the type; for a drain or a topology with its kind: "cluster Drain".</summary>
    private static string KindOf(MockResourceArgs resource)
    {
        var type = resource.Type!.Split(':')[^1];
        return type is "Drain" or "Topology" or "DataImportCheck" ? $"{At(resource, "kind")} {type}" : type;
    }

    private static long MaxMemory(MockResourceArgs check) => Convert.ToInt64(At(check, "spec", "maxMemory"), null);

    private static bool Same(object? one, object? other) => PropertyValues.Same(Value(one), Value(other));

    private static IEnumerable<object> Items(MockResourceArgs resource, string name) =>
        At(resource, name) as IEnumerable<object> ?? [];

    private static object? At(MockResourceArgs resource, params string[] path) => At(resource.Inputs, path);

    private static object? At(object inputs, params string[] path) => path.Aggregate<string, object?>(
        inputs, (map, key) => (map as IReadOnlyDictionary<string, object>)?.GetValueOrDefault(key));

    private static ImmutableDictionary<string, PropertyValue> Bag(IReadOnlyDictionary<string, object> map) =>
        map.ToImmutableDictionary(entry => entry.Key, entry => Value(entry.Value));

    private static PropertyValue Value(object? value) => value switch
    {
        null => PropertyValue.Null,
        string text => new(text),
        bool flag => new(flag),
        IReadOnlyDictionary<string, object> map => new(Bag(map)),
        IEnumerable items => PropertyValues.List(items.Cast<object>().Select(Value)),
        _ => new(Convert.ToDouble(value, null)),
    };
}
