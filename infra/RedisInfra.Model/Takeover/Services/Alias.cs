using System.Text.Json.Nodes;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover.Services;

/// <summary>A declared alias, and what exists under its name.</summary>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Service">The Service; null if there is none.</param>
/// <param name="IsForeign">Whether the Service belongs to something other than this deployment.</param>
/// <param name="Plan">The changes that make the Service lead to the deployment.</param>
public sealed record Alias(string Namespace, string Name, ServiceInfo? Service, bool IsForeign, AliasPlan Plan)
{
    /// <summary>The Service as Kubernetes has returned it; null if there is none.</summary>
    public JsonObject? Found { get; init; }

    /// <summary>The resourceVersion of the Service; null if there is none.</summary>
    public string? Version => (string?)Found?["metadata"]?["resourceVersion"];

    /// <summary>Whether the Service differs from what our provider has last written to it.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Whether the Service needs no write.</summary>
    public bool IsUpToDate => Plan.IsDone && !IsEdited;

    /// <summary>Whether the alias has the name of this Service.</summary>
    public bool Is(OldObject service) => service.Namespace == Namespace && service.Name == Name;

    /// <summary>"namespace/name".</summary>
    public override string ToString() => $"{Namespace}/{Name}";
}

/// <summary>A Service or a Secret, as it was before the switch.</summary>
/// <param name="Manifest">The object, without the fields that the API server maintains.</param>
public sealed record OldObject(string Namespace, string Name, JsonObject Manifest);
