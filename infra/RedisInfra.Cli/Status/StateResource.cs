using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Status;

/// <summary>One resource of a stack's state.</summary>
/// <param name="Parent">The URN of its parent; "" for none.</param>
/// <param name="Inputs">Its inputs, secrets in clear.</param>
internal sealed record StateResource(string Urn, string Type, string Parent, JsonObject Inputs)
{
    /// <summary>The output with the identity of the resource's cluster.</summary>
    public const string IdentityName = "clusterIdentity";

    /// <summary>Adds the output <see cref="IdentityName"/> to the input <c>kubernetes</c>, where it is read.</summary>
    public StateResource In(JsonNode? identity)
    {
        if (identity is not null && Inputs["kubernetes"] is JsonObject kubernetes)
            kubernetes[IdentityName] = identity.DeepClone();
        return this;
    }

    /// <summary>The name that the program gave it.</summary>
    public string Name => Urn[(Urn.LastIndexOf(':') + 1)..];

    /// <summary>Hides the inputs, because they include passwords.</summary>
    public override string ToString() => Urn;
}
