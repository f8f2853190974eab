using System.Text.Json.Nodes;

namespace RedisInfra.Model.Health.Declared;

/// <summary>An object as Pulumi has last applied it. Either side may contain secrets, encrypted or not.</summary>
/// <param name="Inputs">The manifest. It says which fields are declared.</param>
/// <param name="Outputs">
/// The API server's answer. It has the values that these fields should still have, after defaults, normalization and
/// mutating webhooks.
/// </param>
public sealed record AppliedObject(JsonObject Inputs, JsonObject Outputs)
{
    /// <summary>Hides the content, because it may include passwords.</summary>
    public override string ToString() => nameof(AppliedObject);
}
