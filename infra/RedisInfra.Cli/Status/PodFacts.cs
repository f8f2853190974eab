using System.Text.Json.Nodes;
using RedisInfra.Model.Topology;

namespace RedisInfra.Cli.Status;

/// <summary>Facts from a pod's object.</summary>
internal static class PodFacts
{
    public static string Name(JsonObject pod) => (string?)pod["metadata"]?["name"] ?? "";

    /// <summary>The container that runs the pod's server; "" if it has none.</summary>
    public static string Server(JsonObject pod) =>
        ServerContainers.Among((pod["spec"]?["containers"] as JsonArray ?? []).Select(one => (string?)one?["name"]));
}
