using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Keeps the objects of one kind as a watch reports them.</summary>
internal sealed class RelatedWatch(
    KubeClient client, string apiVersion, string kind, string? @namespace, KubeSelector? selector)
{
    private readonly ConditionalWeakTable<JsonObject, object> _models = [];
    private volatile IReadOnlyList<JsonObject>? _objects;

    /// <summary>Whether the existing objects have been read.</summary>
    public bool IsSynced => _objects is not null;

    public IReadOnlyList<JsonObject> Objects => _objects ?? [];

    /// <summary>The objects as typed models. Each version of an object is only converted once.</summary>
    /// <exception cref="KubeException">One of the objects can't be read.</exception>
    public IReadOnlyList<T> Read<T>() where T : class =>
        [.. Objects.Select(json => (T)_models.GetValue(json, KubeModels.As<T>))];

    /// <summary>Watches until cancelled, and calls <paramref name="onChange"/> after each change.</summary>
    /// <param name="isNeeded">
    /// True: an error of the API server is thrown. False: after an error, the wait continues without more objects of
    /// this kind.
    /// </param>
    public async Task RunAsync(bool isNeeded, Action onChange, CancellationToken cancellationToken)
    {
        try
        {
            var changes = client.WatchAsync(apiVersion, kind, @namespace, selector, null, cancellationToken);
            await foreach (var objects in changes)
            {
                _objects = objects;
                onChange();
            }
        }
        catch (Exception exception) when (!isNeeded && exception is (KubeException or DiagnosticException))
        {
            // For example without the permission to read events: the wait continues with less information.
            _objects ??= [];
            onChange();
        }
    }
}
