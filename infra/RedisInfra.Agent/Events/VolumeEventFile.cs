using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Storage;

namespace RedisInfra.Agent.Events;

/// <summary>The <see cref="EventFile"/> in a data folder. Only the holder of the folder's lease writes it.</summary>
internal sealed class VolumeEventFile(Pod pod, OwnedFolder folder)
{
    private readonly EventFile _file = new(pod, folder.EventsPath);
    private readonly Lock _lock = new();
    private bool _hasInherited;

    /// <summary>Continues the history of the member's previous pods, and never ends.</summary>
    public async Task KeepAsync()
    {
        while (true)
        {
            // A volume that hangs blocks this thread, so the thread must not be one that the supervisors need.
            var saving = Task.Factory.StartNew(
                TrySave, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            try
            {
                await saving.WaitAsync(Supervisor.HealthTimeout, pod.Time);
            }
            catch (TimeoutException)
            {
                pod.Events.VolumeProblem = "the volume doesn't answer";
            }

            pod.Events.VolumeProblem = await saving;
            await _file.WaitForChangeAsync();
        }
    }

    /// <summary>Saves the history on the volume now. Blocks for as long as the volume hangs.</summary>
    /// <inheritdoc cref="EventFile.Try" path="/returns"/>
    public string? TrySave()
    {
        lock (_lock)
            return EventFile.Try(Save);
    }

    private void Save()
    {
        if (!folder.Lease.IsOwn)
            throw new IOException("the pod doesn't hold the lease of its data folder");
        if (!_hasInherited && _file.ReadHistory() is { } previous)
            pod.Events.Inherit(previous);
        _hasInherited = true;
        _file.Save();
    }
}
