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

    public async Task RunAsync()
    {
        var pause = new Pause(pod.Time);
        while (true)
        {
            await pause.WaitAsync(s_interval);
            try
            {
                var needs = server is ServerSupervisor redis ? await redis.MeasureNeedsAsync() : null;
                if (OwnedFolder.ReadAssignment(pod) is not { } assignment)
                    continue;
                foreach (var folder in folders)
                    Update(folder, assignment, needs);
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                // The volume is full, or the server has just stopped. The next round tries again.
            }
        }
    }

    private static void Update(OwnedFolder folder, FolderAssignment assignment, DataNeeds? needs)
    {
        var record = folder.ReadRecord().Value;
        if (record is null)
        {
            // Somebody has deleted or damaged the record under the running server.
            if (folder.Lease.IsOwn)
                folder.Claim(assignment, needs);
            return;
        }

        var hasSameMembers = assignment.Members.SequenceEqual(record.Members ?? []);
        var current = record with
        {
            // After a move to another Kubernetes cluster, the record gets the identity of the new cluster.
            Owner = assignment.Owns(record) ? assignment.Owner : record.Owner,
            Members = hasSameMembers ? record.Members : assignment.Members,
            Needs = needs is not null && needs.DiffersFrom(record.Needs) ? needs : record.Needs,
        };
        if (current != record && folder.Lease.IsOwn)
            folder.Write(current);
    }
}
