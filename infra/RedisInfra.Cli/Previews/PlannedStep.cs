using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Previews;

/// <summary>A step of a preview, as <c>pulumi preview --json</c> writes it.</summary>
internal sealed record PlannedStep(JsonNode Json)
{
    /// <summary>"create", "update", "delete", "same", "replace", …</summary>
    public string Op => (string?)Json["op"] ?? "";

    public string Urn => (string?)Json["urn"] ?? "";

    /// <summary>The type without its parents: "kubernetes:apps/v1:StatefulSet".</summary>
    public string Type => TypeIn(Urn);

    public string Name => NameIn(Urn);

    /// <summary>The name of the component that declares it, or else its own.</summary>
    public string Deployment
    {
        get
        {
            var parent = (string?)(Json["newState"] ?? Json["oldState"])?["parent"] ?? "";
            return parent.Contains("::pulumi:pulumi:Stack::") || parent.Length == 0 ? Name : NameIn(parent);
        }
    }

    /// <summary>The inputs before; null for a new resource.</summary>
    public JsonNode? Old => Json["oldState"]?["inputs"];

    /// <summary>The inputs afterwards; null for a deleted resource.</summary>
    public JsonNode? New => Json["newState"]?["inputs"];

    /// <summary>A replacement is up to three steps of the same resource.</summary>
    public bool Replaces => Op is "replace" or "create-replacement" or "delete-replaced";

    /// <summary>The properties that require the replacement.</summary>
    public IEnumerable<string> Reasons => (Json["replaceReasons"] as JsonArray ?? []).Select(reason => (string)reason!);

    public static string TypeIn(string urn) => urn.Split("::") is [_, _, var types, ..] ? types.Split('$')[^1] : "";

    public static string NameIn(string urn) => urn.Split("::")[^1];
}
