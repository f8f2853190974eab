using System.Text.Json.Nodes;

namespace Lab.Tests.Harness;

/// <summary>Small workloads, each with what a test changes.</summary>
internal static class Manifests
{
    public const string Redis = """["redis-server","--save","","--protected-mode","no"]""";

    /// <summary>A StatefulSet whose only pod runs the lab's image.</summary>
    public static JsonObject StatefulSet(
        string name, string? image = null, string command = Redis, string more = "", string podMore = "")
    {
        const string ready = """
            "readinessProbe":{"exec":{"command":["redis-cli","ping"]},"periodSeconds":1}
            """;
        return Parse($$$"""
            {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"{{{name}}}"},
             "spec":{"selector":{"matchLabels":{"app":"{{{name}}}"}},
              "template":{"metadata":{"labels":{"app":"{{{name}}}"}},"spec":{"terminationGracePeriodSeconds":0,
               "containers":[{"name":"redis","image":"{{{image ?? Lab.OldRedisImage}}}",
                "imagePullPolicy":"IfNotPresent",
                "command":{{{command}}},{{{(more == "" ? ready : more)}}} }]{{{podMore}}} } } } }
            """);
    }

    /// <summary>A single pod with the StatefulSet's pod spec.</summary>
    public static JsonObject Pod(string name) => new()
    {
        ["apiVersion"] = "v1",
        ["kind"] = "Pod",
        ["metadata"] = new JsonObject { ["name"] = name },
        ["spec"] = StatefulSet(name)["spec"]!["template"]!["spec"]!.DeepClone(),
    };

    public static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();
}
