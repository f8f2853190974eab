using RedisInfra.Model.Folders;

namespace RedisInfra.Agent;

/// <summary>The lease of a data folder. It does what <see cref="LeasePlanner"/> decides.</summary>
/// <param name="parent">The folder with RedisInfra's own files in the data folder.</param>
/// <param name="record">The file with the folder's record. Only a holder of the lease writes it.</param>
/// <param name="pod">The UID of this pod.</param>
internal sealed class FolderLease(string parent, string record, string pod)
{
    private readonly string _folder = $"{parent}/lease";
    private string? _lastSeen;
    private int _unchangedChecks;
    private bool _wasHeld;

    public bool IsOwn => Read() is { } lease && LeasePlanner.HolderOf(lease) == pod;

    /// <param name="isFolderInUse">Whether this pod's server may have begun to use the folder.</param>
    /// <param name="mayAcquire">Whether a lease that is available may be taken now.</param>
    /// <returns>The step that was done.</returns>
    /// <exception cref="IOException">Another agent was faster, or the volume can't be written.</exception>
    public LeaseStep Advance(bool isFolderInUse, bool mayAcquire)
    {
        var lease = Read();
        _unchangedChecks = lease == _lastSeen ? _unchangedChecks + 1 : 0;
        _lastSeen = lease;
        _wasHeld = _wasHeld || lease is not null || File.Exists(record);
        var step = LeasePlanner.Next(pod, lease, _unchangedChecks, isFolderInUse, _wasHeld);
        if (step is LeaseStep.Create or LeaseStep.Take && !mayAcquire)
            step = LeaseStep.Wait;

        if (step == LeaseStep.Create)
            Create();
        else if (step is LeaseStep.Renew or LeaseStep.Take)
            Pass(lease!, pod);
        else if (step == LeaseStep.Wait)
            WaitForVolume();
        return step;
    }

    public void Release()
    {
        if (Read() is { } lease && LeasePlanner.HolderOf(lease) == pod)
            Pass(lease, LeasePlanner.Nobody);
    }

    /// <summary>Watches the lease long enough to see a renewal. It changes nothing.</summary>
    public async Task<bool> IsRenewedByOtherAsync()
    {
        var first = Read();
        if (!IsHeldByOther(first))
            return false;
        var start = TimeProvider.System.GetTimestamp();
        while (TimeProvider.System.GetElapsedTime(start) < 2.5 * LeasePlanner.RenewalInterval)
        {
            await Task.Delay(LeasePlanner.CheckInterval);
            var lease = Read();
            if (lease != first)
                return IsHeldByOther(lease);
        }

        return false;
    }

    private bool IsHeldByOther(string? lease) =>
        lease is not null && LeasePlanner.HolderOf(lease) != pod && LeasePlanner.HolderOf(lease) != LeasePlanner.Nobody;

    /// <summary>
    /// A folder that was copied over another one has several names. The own name counts first, and then any other
    /// holder. Taking the lease removes the rest.
    /// </summary>
    private string? Read() => Names()
        .OrderByDescending(name => LeasePlanner.HolderOf(name) == pod)
        .ThenByDescending(IsHeldByOther)
        .ThenBy(name => name, StringComparer.Ordinal)
        .FirstOrDefault();

    private string[] Names()
    {
        try
        {
            return Array.ConvertAll(Directory.GetFiles(_folder), file => Path.GetFileName(file));
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    }

    private void Pass(string lease, string holder)
    {
        var next = LeasePlanner.NextName(lease, holder);
        var leftovers = Names().Where(name => name != lease && name != next).ToList();
        File.Move($"{_folder}/{lease}", $"{_folder}/{next}", overwrite: true);
        foreach (var name in leftovers)
            File.Delete($"{_folder}/{name}");
    }

    /// <summary>A folder can't be renamed to one that has a file, so only one of two agents succeeds.</summary>
    private void Create()
    {
        var draft = Directory.CreateDirectory($"{_folder}-{pod}");
        try
        {
            File.WriteAllBytes($"{draft.FullName}/{LeasePlanner.NextName(null, pod)}", []);
            if (Directory.Exists(_folder))
                Directory.Delete(_folder, recursive: false);
            Directory.Move(draft.FullName, _folder);
        }
        catch (IOException)
        {
            draft.Delete(recursive: true);
            throw;
        }
    }

    /// <summary>Reads may come from a cache. A write takes as long as the renewal of the holder does.</summary>
    private void WaitForVolume()
    {
        try
        {
            Directory.CreateDirectory(parent);
            using var probe = File.Create($"{parent}/waiting-{pod}", bufferSize: 1, FileOptions.DeleteOnClose);
            probe.Flush(flushToDisk: true);
        }
        catch (IOException exception) when (Linux.IsFull(exception))
        {
            // The volume has answered, and that is all that counts.
        }
    }
}
