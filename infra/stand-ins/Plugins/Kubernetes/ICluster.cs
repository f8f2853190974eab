using System.Text.Json.Nodes;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

internal sealed record ApplyRequest(ObjectRef Target, JsonObject Object, string FieldManager, bool Force, bool DryRun);

/// <summary>The result of a wait. <see cref="Problems"/> is empty when the object became live.</summary>
internal sealed record WaitResult(JsonObject Live, IReadOnlyList<string> Problems);

/// <summary>The functions of a cluster that the kubernetes provider needs.</summary>
internal interface ICluster : IAsyncDisposable
{
    /// <summary>The object with a namespace only if its kind has them; null when the kind isn't served.</summary>
    Task<ObjectRef?> LocateAsync(ObjectRef target, CancellationToken cancellationToken);

    /// <summary>The object, or null when there is none.</summary>
    Task<JsonObject?> GetAsync(ObjectRef target, CancellationToken cancellationToken);

    /// <summary>Server-side apply. <paramref name="warned"/> receives the API server's warnings.</summary>
    Task<JsonObject> ApplyAsync(ApplyRequest request, Action<string> warned, CancellationToken cancellationToken);

    Task MergePatchAsync(ObjectRef target, JsonObject patch, CancellationToken cancellationToken);

    /// <summary>Requests a deletion; false when the object doesn't exist.</summary>
    Task<bool> DeleteAsync(ObjectRef target, string propagation, CancellationToken cancellationToken);

    Task<WaitResult> WaitUntilLiveAsync(
        JsonObject applied, TimeSpan? timeout, Action<string> progress, CancellationToken cancellationToken);
}
