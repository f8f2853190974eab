using System.Text.Json.Nodes;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Engine;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>Reads the deployments in a stack's state, and finds their cluster as up does.</summary>
internal static class StateReader
{
    private const string SecretMarker = "4dabf18193072939515e22adb298388d";

    public static async Task<StackRecords> ReadAsync(
        IAnsiConsole console, string folder, string? name, CancellationToken cancellationToken)
    {
        var stack = await Stack.FindAsync(folder, name, cancellationToken);
        var state = await stack.ReadAsync(mayCreate: false, ["--show-secrets"], cancellationToken);
        var entries = (state["deployment"]?["resources"] as JsonArray ?? []).OfType<JsonObject>();
        var records = StackRecords.From([.. entries.Where(entry => entry["delete"] is null).Select(ReadResource)]);
        if (records.UseCurrentContext)
        {
            // Messages don't go to the output, which is one document with --json.
            await new ClusterGuard(new ClusterProbe(console)).EnsureAsync(
                new ClusterRequest("status", null, null, Yes: false, MayAsk: false, Console.Error.WriteLine),
                cancellationToken);
        }

        return records;
    }

    private static StateResource ReadResource(JsonObject entry)
    {
        var resource = new StateResource(
            (string?)entry["urn"] ?? "", (string?)entry["type"] ?? "", (string?)entry["parent"] ?? "",
            Reveal(entry["inputs"]) as JsonObject ?? []);
        return resource.In(Reveal(entry["outputs"]?[StateResource.IdentityName]));
    }

    /// <summary>Unwraps all secrets. A secret is a map with the marker, and with its JSON in "plaintext".</summary>
    private static JsonNode? Reveal(JsonNode? node) => node switch
    {
        JsonObject secret when secret.ContainsKey(SecretMarker) =>
            Reveal(JsonNode.Parse((string?)secret["plaintext"] ?? "null")),
        JsonObject map => new JsonObject(map.Select(entry => KeyValuePair.Create(entry.Key, Reveal(entry.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Reveal)]),
        _ => node?.DeepClone(),
    };
}
