using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Checks which method these masters support, and whether their versions are compatible.</summary>
internal static class MethodRules
{
    /// <summary>The requested method, or the best one that all masters support.</summary>
    public static MigrationMethod Choose(RebalanceInput input)
    {
        if (input.Request.Method is { } method)
            return method;
        var methods =
            input.PlannedMasters.Select(master => master.View?.Method).OfType<MigrationMethod>().Distinct()
            .ToList();
        return methods.Count == 1 ? methods[0] : MigrationMethod.Windows;
    }

    public static IEnumerable<Diagnostic> Refusals(RebalanceDraft draft) =>
        [.. Lacking(draft), .. Unreadable(draft), .. IndexesLeftBehind(draft)];

    /// <summary>Only an atomic migration gives the destination the search indexes (redis #14724).</summary>
    private static IEnumerable<Diagnostic> IndexesLeftBehind(RebalanceDraft draft)
    {
        var move = draft.Moves.FirstOrDefault(move => IndexesOf(move.From.Name) > IndexesOf(move.To.Name));
        if (draft.Method != MigrationMethod.Windows || move is null)
            yield break;
        yield return ServerErrors.IndexLeftBehind.At(
            draft.Input.Where, $"Slots must move to {move.To.Name}, which lacks search indexes of {move.From.Name}.");

        long IndexesOf(string master) => draft.Load.Indexes.GetValueOrDefault(master);
    }

    private static IEnumerable<Diagnostic> Lacking(RebalanceDraft draft)
    {
        if (draft.Method == MigrationMethod.Windows)
            yield break;
        var other =
            draft.Input.PlannedMasters.Where(master => master.View is { } view && view.Method != draft.Method)
            .MinBy(master => master.Name, StringComparer.Ordinal);
        if (other is null)
            yield break;
        var condition = other.View!.NeedsReplicasToWrite ? " with min-replicas-to-write" : "";
        yield return ServerErrors.ServerTooOld.At(
            draft.Input.Where,
            $"The requested method for moving slots is {MigrationMethods.Describe(draft.Method)}.",
            cause: $"{other.Name} runs {other.View.Version}, which doesn't support it{condition}.",
            remedy: "Don't set a method, or run the same version everywhere.");
    }

    /// <summary>
    /// Refuses moves whose keys the destination can't read: it would refuse every one, and the slots would stay open.
    /// </summary>
    private static IEnumerable<Diagnostic> Unreadable(RebalanceDraft draft)
    {
        var versions = draft.Input.PlannedMasters.Where(master => master.View is not null)
            .ToDictionary(master => master.Name, master => master.View!.Version, StringComparer.Ordinal);
        return draft.Moves.Where(move => move.Keys > 0 && versions.ContainsKey(move.To.Name))
            .Where(move => !CanRead(reader: versions[move.To.Name], writer: versions[move.From.Name]))
            .OrderBy(move => move.From.Name, StringComparer.Ordinal)
            .ThenBy(move => move.To.Name, StringComparer.Ordinal)
            .Select(move => ServerErrors.ServerTooOld.At(
                draft.Input.Where,
                $"Keys must move from {move.From.Name}, which runs {versions[move.From.Name]}, to {move.To.Name}, "
                    + $"which runs {versions[move.To.Name]}.",
                cause: $"{move.To.Name} can't read them."));

        static bool CanRead(string reader, string writer) =>
            ServerVersion.Parse(reader).CanRead(ServerVersion.Parse(writer));
    }
}
