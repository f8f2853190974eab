using System.Collections.Immutable;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// Says which pods of a deployment may be deleted for good, whatever their servers hold (ADR 0038). A pod is released
/// when its member was drained, or when its group is being removed. A group is a whole deployment, or a part that can
/// be removed alone, such as a pool. Pure.
/// </summary>
/// <param name="Groups">
/// The groups that the last finished update has declared. It is empty until the first update has finished, and once the
/// deletion of the deployment has begun. Null if nothing is recorded, which releases no group.
/// </param>
/// <param name="Drained">For each drained pod, the names of the PVCs that are still to be deleted after it.</param>
public sealed record PodReleases(string[]? Groups, ImmutableDictionary<string, string[]> Drained)
{
    /// <summary>The last part of the name of the ConfigMap that records the releases.</summary>
    public const string Role = "releases";

    private const string GroupsKey = "groups";
    private const string DrainedPrefix = "drained.";

    /// <summary>Reads the data of the ConfigMap.</summary>
    public static PodReleases Parse(IDictionary<string, string> data)
    {
        var drained = data.Where(entry => entry.Key.StartsWith(DrainedPrefix, StringComparison.Ordinal))
            .ToImmutableDictionary(entry => entry.Key[DrainedPrefix.Length..], entry => Split(entry.Value));
        return new(data.TryGetValue(GroupsKey, out var groups) ? Split(groups) : null, drained);
    }

    /// <summary>The entry of the ConfigMap that releases all groups except these.</summary>
    public static (string Key, string? Value) Keep(IEnumerable<string> groups) => (GroupsKey, string.Join(',', groups));

    /// <summary>The entry of the ConfigMap that releases a drained pod, and these PVCs after it.</summary>
    public static (string Key, string? Value) Release(string pod, IEnumerable<string> pvcs) =>
        (DrainedPrefix + pod, string.Join(',', pvcs));

    /// <summary>The change of the ConfigMap that revokes the release of a pod.</summary>
    public static (string Key, string? Value) Revoke(string pod) => (DrainedPrefix + pod, null);

    public bool IsReleased(string group) => Groups is not null && !Groups.Contains(group);

    /// <summary>
    /// The changes with which a finished update releases what it has removed, and nothing that it declares.
    /// </summary>
    public IEnumerable<(string Key, string? Value)> ChangesFor(string deployment, Declaration declaration)
    {
        string[] declared = [deployment, .. declaration.Groups ?? []];
        if (Groups is null || !Groups.SequenceEqual(declared))
            yield return Keep(declared);
        foreach (var pod in Drained.Keys.Where(declaration.HasPod))
            yield return Revoke(pod);
    }

    private static string[] Split(string list) => list.Split(',', StringSplitOptions.RemoveEmptyEntries);
}
