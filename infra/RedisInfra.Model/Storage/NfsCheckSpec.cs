using System.Collections.Immutable;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Model.Storage;

/// <summary>The NFS exports of a deployment, which a test pod tries before the deployment uses them.</summary>
/// <param name="Subject">The component in messages: <c>RedisCluster "cache"</c>.</param>
/// <param name="Exports">The exports.</param>
public sealed record NfsCheckSpec(string Subject, ImmutableArray<DeclaredExport> Exports)
{
    /// <summary>The most folders of one export that one test pod mounts one by one.</summary>
    private const int MaxMounts = 64;

    /// <summary>The folders of all members: "server:/path/folder".</summary>
    public IEnumerable<string> Locations => Exports.SelectMany(export => export.Folders.Select(export.LocationOf));

    /// <summary>
    /// The folders on the exports that this declaration corrects. An export can only be corrected while no server has
    /// used it, so the deployment has no files in these folders.
    /// </summary>
    /// <param name="old">The previous declaration; null if there was none.</param>
    public IEnumerable<string> CorrectedSince(NfsCheckSpec? old) => (old?.Exports ?? [])
        .Where(was => Exports.Any(now => now.Argument == was.Argument && now.LocationOf("") != was.LocationOf("")))
        .SelectMany(was => was.Folders.Select(was.LocationOf));

    /// <summary>The exports for each test pod. Exports that were tried before are left out.</summary>
    /// <param name="tried">The declaration of the last check that has passed; null if there was none.</param>
    public IReadOnlyList<IReadOnlyList<DeclaredExport>> TrialsSince(NfsCheckSpec? tried)
    {
        var parts = Exports.SelectMany(export => NewParts(export, tried).Index());
        return [.. parts.GroupBy(part => part.Index, part => part.Item).Select(trial => trial.ToList())];
    }

    private static IEnumerable<DeclaredExport> NewParts(DeclaredExport export, NfsCheckSpec? tried)
    {
        var known = tried?.Exports.FirstOrDefault(export.IsMountedLike);
        if (!export.IsPerMember)
            return known is null ? [export] : [];
        return export.Folders.Except(known?.Folders ?? []).Chunk(MaxMounts)
            .Select(folders => export with { Folders = [.. folders] });
    }
}
