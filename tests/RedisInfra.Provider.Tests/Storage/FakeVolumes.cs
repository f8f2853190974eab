using System.Net;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Storage;

namespace RedisInfra.Provider.Tests.Storage;

/// <summary>Claims of one namespace, whose volumes grow when they are asked to.</summary>
internal sealed class FakeVolumes : IPvcClient
{
    public Dictionary<string, ObservedPvc> Claims { get; } = [];

    public List<StorageClassFact> Classes { get; } = [new("lab", true, IsDefault: true), new("fixed", false, false)];

    public List<string> MissingRights { get; } = [];

    /// <summary>What was done, in order.</summary>
    public List<string> Done { get; } = [];

    /// <summary>Whether it answers at all.</summary>
    public bool IsThere { get; set; } = true;

    /// <summary>Whether claims may be looked at.</summary>
    public bool IsForbidden { get; set; }

    /// <summary>How often claims are looked at until a volume has grown.</summary>
    public int LooksUntilGrown { get; set; }

    /// <summary>Adds claims of class lab that have what they ask for.</summary>
    public void Add(string size, params string[] names)
    {
        foreach (var name in names)
            Claims[name] = new ObservedPvc(name, "lab", true, size, size);
    }

    public Task<IReadOnlyList<ObservedPvc>> FindAsync(
        IReadOnlyCollection<string> names, CancellationToken cancellationToken)
    {
        if (!IsThere)
            throw new IOException("nobody answers");
        if (IsForbidden)
            throw Refused("claims is forbidden");
        if (LooksUntilGrown-- <= 0)
        {
            foreach (var claim in Claims.Values.Where(claim => claim.IsBound && !claim.IsResizePending).ToList())
                Claims[claim.Name] = claim with { Capacity = claim.Requested };
        }

        return Task.FromResult<IReadOnlyList<ObservedPvc>>(
            [.. names.Select(name => Claims.GetValueOrDefault(name)).OfType<ObservedPvc>()]);
    }

    public Task<IReadOnlyList<StorageClassFact>?> ClassesAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<StorageClassFact>?>(Classes);

    public Task<IReadOnlyList<string>> MissingPermissionsAsync(bool letsGo, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<string>>(MissingRights);

    public Task GrowAsync(string claim, string size, CancellationToken cancellationToken)
    {
        if (MissingRights.Count > 0)
            throw Refused("you may not patch claims");
        Done.Add($"{claim} {size}");
        Claims[claim] = Claims[claim] with { Requested = size };
        return Task.CompletedTask;
    }

    public Task DeleteKeepingPodsAsync(string statefulSet, CancellationToken cancellationToken)
    {
        Done.Add($"let go {statefulSet}");
        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static KubeException Refused(string message) => new(HttpStatusCode.Forbidden, "Forbidden", message);
}
