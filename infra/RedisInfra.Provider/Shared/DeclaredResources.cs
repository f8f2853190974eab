using System.Collections.Concurrent;
using Pulumi;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The resources that the program of this run declares. The engine checks a resource before it replaces it, and checks
/// all resources before it deletes those that are no longer declared. It checks nothing in a destroy, and none of the
/// resources that a limited update leaves out.
/// </summary>
internal sealed class DeclaredResources
{
    private readonly ConcurrentDictionary<Urn, Entry> _byUrn = new();

    public void Add(Urn urn, string type, PropertyBag inputs) =>
        _byUrn[urn] = new Entry(new(urn, type, inputs), KubernetesSettings.In(inputs));

    /// <summary>The checked inputs of a resource; null if this run doesn't declare it.</summary>
    public PropertyBag? InputsOf(Urn urn) => _byUrn.GetValueOrDefault(urn)?.Resource.Inputs;

    /// <summary>Whether a resource belongs to the deployment or pool that these settings name.</summary>
    public bool HasGroupOf(KubernetesSettings settings) =>
        _byUrn.Values.Any(entry => entry.BelongsTo(settings) && entry.Settings!.Group == settings.Group);

    /// <summary>The resources that belong to the deployment that these settings name.</summary>
    public IEnumerable<DeclaredResource> Of(KubernetesSettings settings) =>
        _byUrn.Values.Where(entry => entry.BelongsTo(settings)).Select(entry => entry.Resource);

    /// <summary>The resources of one type that belong to that deployment.</summary>
    public IEnumerable<Urn> Find(string type, KubernetesSettings settings) =>
        Of(settings).Where(resource => resource.Type == type).Select(resource => resource.Urn);

    private sealed record Entry(DeclaredResource Resource, KubernetesSettings? Settings)
    {
        public bool BelongsTo(KubernetesSettings other) =>
            Settings?.Target == other.Target && Settings.Deployment == other.Deployment;
    }
}

/// <summary>A resource of this provider, with its checked inputs.</summary>
internal sealed record DeclaredResource(Urn Urn, string Type, PropertyBag Inputs);
