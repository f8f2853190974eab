using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Storage;

/// <summary>
/// Decides whether a member may start on a data folder. The provider applies these rules before it creates pods, and
/// each agent applies them again before it starts its server (ADR 0031). Pure.
/// </summary>
public static class FolderRules
{
    /// <summary>What an agent does with a folder.</summary>
    /// <param name="folder">What the agent has found.</param>
    /// <param name="assignment">What the provider has told it.</param>
    /// <param name="server">The configuration of the agent's server, as far as it is known.</param>
    public static FolderAction Decide(FolderReport folder, FolderAssignment assignment, ServerLimits server)
    {
        if (Unpermitted(folder, assignment, server).Count > 0)
            return FolderAction.Refuse;
        if (Misfits(folder, assignment, server).Count > 0)
            return IsDiscarded(folder, assignment) ? FolderAction.Discard : FolderAction.Adopt;
        return folder.Record?.Installation == assignment.Installation ? FolderAction.Use : FolderAction.Adopt;
    }

    /// <summary>The reasons against a folder for which the assignment has no permit.</summary>
    public static IReadOnlyList<Misfit> Unpermitted(
        FolderReport folder, FolderAssignment assignment, ServerLimits server)
    {
        if (IsDiscarded(folder, assignment))
            return [];
        var permitted = PermitsFor(folder, assignment).Select(permit => permit.Misfit).ToList();
        return [.. Misfits(folder, assignment, server).Where(misfit => !permitted.Contains(misfit.Kind))];
    }

    /// <summary>
    /// The needs that stay in the record of an adopted folder. Null if the folder has no data, or if the user has
    /// overruled one of its needs.
    /// </summary>
    public static DataNeeds? NeedsAfterAdoption(
        FolderReport folder, FolderAssignment assignment, ServerLimits server) =>
        folder.DataFiles is not null && Shortages(folder, assignment, server).Count == 0 ? folder.Record?.Needs : null;

    /// <summary>Identifies a folder in a permit. A folder without a record is identified by its files.</summary>
    public static string IdOf(FolderReport folder) =>
        folder.Record?.Id ?? Consent.Hash([folder.Member, folder.Path, folder.DataFiles ?? ""]);

    private static IEnumerable<FolderPermit> PermitsFor(FolderReport folder, FolderAssignment assignment) =>
        assignment.Permits.Where(permit => permit.Folder == IdOf(folder));

    private static bool IsDiscarded(FolderReport folder, FolderAssignment assignment) =>
        PermitsFor(folder, assignment).Any(permit => permit.Action == FolderAction.Discard);

    private static List<Misfit> Misfits(FolderReport folder, FolderAssignment assignment, ServerLimits server)
    {
        var misfits = Shortages(folder, assignment, server);
        if (OtherOrigin(folder, assignment) is { } origin)
            misfits.Insert(0, origin);
        return misfits;
    }

    private static Misfit? OtherOrigin(FolderReport folder, FolderAssignment assignment)
    {
        var hasData = folder.DataFiles is not null;

        // A torn record of an empty folder protects nothing, but a newer version may know other kinds of data files.
        if (folder.RecordFlaw is { } flaw && (hasData || folder.IsRecordNewer))
            return new(MisfitKind.NoRecord, $"the record of the folder's owner {flaw}");
        if (folder.Record is not { } record)
            return hasData ? new(MisfitKind.NoRecord, "the folder has data, and no record of its owner") : null;

        // This also applies to a folder without data: its owner may run without persistence, or be stopped for a
        // moment.
        if (!assignment.Owns(record) || record.Member != folder.Member)
        {
            return new(
                MisfitKind.OtherOwner,
                $"the folder belongs to {record.Member} of the deployment {record.Owner.Namespace}/"
                + $"{record.Owner.Deployment}, in the Kubernetes cluster with the identity {record.Owner.Cluster}");
        }

        if (!hasData || record.Installation == assignment.Installation)
            return null;
        return new(
            MisfitKind.OtherInstallation,
            $"the folder has data of the installation {record.Installation}, while the other members begin with or "
            + $"have the data of the installation {assignment.Installation}");
    }

    private static List<Misfit> Shortages(FolderReport folder, FolderAssignment assignment, ServerLimits server)
    {
        List<Misfit> shortages = [];
        if (folder is not { DataFiles: not null, Record.Needs: { } needs })
            return shortages;

        var data = $"the folder has {Amounts.Count(needs.Keys, "key")} that need {Amounts.Bytes(needs.Bytes)}";
        if (IsAboveMaxMemory(needs, server) && !assignment.CheckedMaxMemory.Contains(needs.MaxMemory))
        {
            shortages.Add(new(
                MisfitKind.AboveMaxMemory,
                $"{data}, and maxmemory is only {Amounts.Bytes(server.MaxMemory)}, so the server would evict keys or "
                + "refuse writes"));
        }

        if (WhyUnloadable(needs, server) is { } reason)
            shortages.Add(new(MisfitKind.Unloadable, $"{data}, and {reason}"));
        return shortages;
    }

    /// <summary>A server that was already full may start again, as long as its maxmemory isn't lower.</summary>
    private static bool IsAboveMaxMemory(DataNeeds needs, ServerLimits server)
    {
        var hasLessRoom = server.MaxMemory > 0 && (needs.MaxMemory == 0 || server.MaxMemory < needs.MaxMemory);
        var backlog = server.HasReplicas ? server.Backlog ?? ServerLimits.DefaultBacklog(server.MaxMemory) : 0;
        return hasLessRoom && needs.Keys > 0 && needs.Bytes > server.MaxMemory - backlog;
    }

    private static string? WhyUnloadable(DataNeeds needs, ServerLimits server)
    {
        var writer = ServerVersion.Parse(needs.Version);
        if (server.Version is { } reader && !reader.CanRead(writer))
            return $"{reader} can't read the files that {writer} has written";
        if (needs.LastDatabase >= server.Databases)
            return $"some are in database {needs.LastDatabase}, while databases is {server.Databases}";
        if (server.Limit > 0 && needs.Bytes > ServerLimits.Loadable(server.Limit))
            return $"a server with {Amounts.Bytes(server.Limit)} of memory can't load them";
        return null;
    }
}

/// <summary>What an agent does with a data folder before its server starts.</summary>
public enum FolderAction
{
    /// <summary>The agent starts no server, and changes nothing in the folder.</summary>
    Refuse,

    /// <summary>The agent uses the folder as it is.</summary>
    Use,

    /// <summary>The agent writes a record of its own, and keeps the files if there are any.</summary>
    Adopt,

    /// <summary>The agent moves the files into a subfolder, and writes a record of its own.</summary>
    Discard,
}

/// <summary>A reason why a data folder doesn't fit a member.</summary>
/// <param name="Reason">A clause about "the folder".</param>
public sealed record Misfit(MisfitKind Kind, string Reason);

/// <summary>The reasons why a data folder doesn't fit a member.</summary>
public enum MisfitKind
{
    /// <summary>The folder belongs to another deployment or member.</summary>
    OtherOwner,

    /// <summary>The folder has data of another installation of the same deployment.</summary>
    OtherInstallation,

    /// <summary>The folder has data, but no record.</summary>
    NoRecord,

    /// <summary>The data is larger than the declared maxmemory.</summary>
    AboveMaxMemory,

    /// <summary>The declared server couldn't load the data.</summary>
    Unloadable,
}
