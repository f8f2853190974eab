using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Storage;

/// <summary>
/// Takes a Redis server's files out of the reach of a server whose lease has expired. That server may be blocked in a
/// write to NFS, which arrives when its node comes back, before its agent can kill it.
/// </summary>
internal sealed class FolderIsolation(Pod pod, OwnedFolder folder)
{
    private const string Event = "isolate";

    /// <summary>The copy has a thread of its own, so that the lease is renewed meanwhile.</summary>
    private Task? _copying;
    private GenerationDraft? _draft;

    /// <summary>Takes the next step, and chooses the server's folder. Call it right after a renewal.</summary>
    /// <returns>Whether the server may start.</returns>
    public bool Advance()
    {
        pod.ServerFolder = folder.Generations.FindCurrent();
        if (!folder.Lease.FollowsExpiry)
            return true;
        if (!MountTable.IsShared(pod.Files.Read(pod.PathOf(MountTable.File)) ?? "", PodLayout.DataFolder))
        {
            folder.Lease.ForgetExpiry();
            return true;
        }

        var copying = _copying ??= Task.Run(() => _draft = folder.Generations.Copy());
        if (!copying.IsCompleted)
            return false;
        _copying = null;
        if (copying.Exception?.InnerException is not { } failure)
            return _draft is { } draft && TryToPublish(draft);

        // The lease keeps its mark, so the next pod tries again.
        pod.Log.Write(Event, $"the files can't be copied, so the server only begins a new AOF file: {failure.Message}");
        new DataFolder(pod).BeginAofPart();
        return true;
    }

    private bool TryToPublish(GenerationDraft draft)
    {
        if (draft.Source != pod.ServerFolder)
            return false;
        folder.Generations.Publish(draft);
        pod.ServerFolder = draft.Destination;
        folder.Lease.ForgetExpiry();
        pod.Log.Write(Event, $"the former pod's lease has expired, so the files were copied to {draft.Destination}");
        _ = Task.Run(() => DeleteSource(draft));
        return true;
    }

    private void DeleteSource(GenerationDraft draft)
    {
        try
        {
            folder.Generations.DeleteSource(draft);
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            pod.Log.Write("keep", $"the old files in {draft.Source} can't be deleted: {exception.Message}");
        }
    }
}
