using System.Text.Json.Nodes;
using RedisInfra.Provider.Cluster;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Sentinel;
using RedisInfra.Provider.Services;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Storage;

namespace RedisInfra.Provider;

/// <summary>The package's schema, as the engine and SDK generators read it.</summary>
internal static class ProviderSchema
{
    private static readonly ObjectSchema[] s_types =
    [
        MemberInputs.Schema, TopologyOutputs.Node, TlsInputs.Schema, KubernetesSettings.Schema, SentinelInputs.Member,
        DeclaredClaim.Schema, ImageNeed.Schema, ClaimNeed.Schema, PlacesNeed.Schema, PodToleration.Schema,
        NodePortNeed.Schema, AccessRule.Schema, CertificateNeed.Schema, ServiceAddressesInputs.Address,
    ];

    /// <summary>The schema as JSON.</summary>
    public static string Of(IEnumerable<ObjectSchema> resources) => new JsonObject
    {
        ["name"] = "redisinfra",
        ["version"] = typeof(ProviderSchema).Assembly.GetName().Version?.ToString(3) ?? "0.0.0",
        ["description"] = "Redis on Kubernetes: the work inside Redis when pods are added or removed.",
        ["types"] = ByToken(s_types, one => one.AsType()),
        ["resources"] = ByToken(resources, one => one.AsResource()),
        ["provider"] = new JsonObject { ["type"] = "object" },
        ["language"] = new JsonObject(),
    }.ToJsonString();

    private static JsonObject ByToken(IEnumerable<ObjectSchema> all, Func<ObjectSchema, JsonObject> write) =>
        new(all.Select(one => KeyValuePair.Create(one.Token, (JsonNode?)write(one))));
}
