using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Agent.Storage;

/// <summary>
/// Keeps the records of a running server's folders up to date. It has a loop of its own, so that neither a hanging
/// server nor a slow fsync delays the renewal of a lease.
/// </summary>
internal sealed class RecordKeeper(Pod pod, IReadOnlyList<OwnedFolder> folders, Supervisor server)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(2);

    /// <summary>The last look at the volume; null if it has left a record outdated.</summary>
    private Look? _look;

    public async Task RunAsync()
    {
        var pause = new Pause(pod.Time);
        while (true)
        {
            await pause.WaitAsync(s_interval);
            try
            {
                Step();
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                // The volume is full. The next round tries again.
            }
        }
    }

    private void Step()
    {
        var needs = (server as ServerSupervisor)?.Needs;
        var text = OwnedFolder.ReadAssignmentText(pod);
        var isUnchanged = _look is { } look && look.Assignment == text
            && pod.Time.GetElapsedTime(look.At) < OwnedFolder.CheckInterval
            && !look.Records.Any(record => needs?.DiffersFrom(record.Needs) is true);
        if (isUnchanged || OwnedFolder.ParseAssignment(pod, text) is not { } assignment)
            return;

        _look = null;
        var records = folders.Select(folder => Update(folder, assignment, needs)).OfType<FolderRecord>().ToList();
        if (records.Count == folders.Count)
            _look = new Look(text, records, pod.Time.GetTimestamp());
    }

    /// <returns>The record if it was up to date already; otherwise null.</returns>
    private static FolderRecord? Update(OwnedFolder folder, FolderAssignment assignment, DataNeeds? needs)
    {
        var record = folder.ReadRecord().Value;
        if (record is null)
        {
            // Somebody has deleted or damaged the record under the running server.
            if (folder.Lease.IsOwn)
                folder.Claim(assignment, needs);
            return null;
        }

        var hasSameMembers = assignment.Members.SequenceEqual(record.Members ?? []);
        var current = record with
        {
            // After a move to another Kubernetes cluster, the record gets the identity of the new cluster.
            Owner = assignment.Owns(record) ? assignment.Owner : record.Owner,
            Members = hasSameMembers ? record.Members : assignment.Members,
            Needs = needs is not null && needs.DiffersFrom(record.Needs) ? needs : record.Needs,
        };
        if (current == record)
            return record;
        if (folder.Lease.IsOwn)
            folder.Write(current);
        return null;
    }

    private sealed record Look(string? Assignment, List<FolderRecord> Records, long At);
}
