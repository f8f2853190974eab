using System.Text.Json.Nodes;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Engine;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>Reads the deployments in a stack's state, and finds their cluster as up does.</summary>
internal static class StateReader
{
    private const string SecretMark = "4dabf18193072939515e22adb298388d";

    public static async Task<StackRecords> ReadAsync(
        IAnsiConsole console, string folder, string? name, CancellationToken cancellationToken)
    {
        var stack = await Stack.FindAsync(folder, name, cancellationToken);
        var state = await stack.ReadAsync(mayCreate: false, ["--show-secrets"], cancellationToken);
        var records = StackRecords.From(
        [
            .. (state["deployment"]?["resources"] as JsonArray ?? []).OfType<JsonObject>()
                .Where(r => r["delete"] is null)
                .Select(r => new StateResource(
                    (string?)r["urn"] ?? "", (string?)r["type"] ?? "", (string?)r["parent"] ?? "",
                    Reveal(r["inputs"]) as JsonObject ?? []).In(Reveal(r["outputs"]?[StateResource.IdentityName]))),
        ]);
        if (records.UseCurrentContext)
        {
            // Messages don't go to the output, which is one document with --json.
            await new ClusterGuard(new ClusterProbe(console)).EnsureAsync(
                new ClusterRequest("status", null, null, Yes: false, MayAsk: false, Console.Error.WriteLine),
                cancellationToken);
        }

        return records;
    }

    // A secret has the form {mark, plaintext: its JSON}.
    private static JsonNode? Reveal(JsonNode? node) => node switch
    {
        JsonObject o when o.ContainsKey(SecretMark) => Reveal(JsonNode.Parse((string?)o["plaintext"] ?? "null")),
        JsonObject o => new JsonObject(o.Select(p => KeyValuePair.Create(p.Key, Reveal(p.Value)))),
        JsonArray a => new JsonArray([.. a.Select(Reveal)]),
        _ => node?.DeepClone(),
    };
}
