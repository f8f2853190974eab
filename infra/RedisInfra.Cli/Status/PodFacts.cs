using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Status;

/// <summary>Facts from a pod's object.</summary>
internal static class PodFacts
{
    public static string Name(JsonObject pod) => (string?)pod["metadata"]?["name"] ?? "";
}
