using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Storage;

/// <summary>The lease of a data folder. It does what <see cref="LeasePlanner"/> decides.</summary>
/// <param name="pod">This pod.</param>
/// <param name="parent">The folder with RedisInfra's own files in the data folder.</param>
/// <param name="record">The file with the folder's record. Only a holder of the lease writes it.</param>
internal sealed class FolderLease(Pod pod, string parent, string record)
{
    /// <summary>
    /// The holder lists the folder long before another pod could take a stray file in it for an expired lease.
    /// </summary>
    private const int RenewalsPerListing = 5;

    private readonly IFiles _files = pod.Files;
    private readonly string _podUid = pod.Variable(PodLayout.PodUid);
    private readonly string _folder = $"{parent}/lease";
    private string? _lastSeen;
    private int _unchangedChecks;
    private bool _wasHeld;

    /// <summary>The name that this agent has last given to its own lease; null if it holds none.</summary>
    private string? _own;
    private int _renewals;

    public bool IsOwn => Read() is { } lease && LeasePlanner.HolderOf(lease) == _podUid;

    /// <summary>Whether the lease had the mark of an expiry after the last step.</summary>
    public bool FollowsExpiry { get; private set; }

    /// <param name="isFolderInUse">Whether this pod's server may have begun to use the folder.</param>
    /// <param name="mayAcquire">Whether a lease that is available may be taken now.</param>
    /// <returns>The step that was done.</returns>
    /// <exception cref="IOException">Another agent was faster, or the volume can't be written.</exception>
    public LeaseStep Advance(bool isFolderInUse, bool mayAcquire)
    {
        if (++_renewals % RenewalsPerListing != 0 && TryRenewByName())
            return LeaseStep.Renew;

        _own = null;
        var lease = Read();
        _unchangedChecks = lease == _lastSeen ? _unchangedChecks + 1 : 0;
        _lastSeen = lease;
        _wasHeld = _wasHeld || lease is not null || _files.Exists(record);
        var step = LeasePlanner.Next(_podUid, lease, _unchangedChecks, isFolderInUse, _wasHeld);
        if (step is LeaseStep.Create or LeaseStep.Take && !mayAcquire)
            step = LeaseStep.Wait;
        FollowsExpiry = LeasePlanner.FollowsExpiry(lease, step, _unchangedChecks);

        if (step == LeaseStep.Create)
            Create();
        else if (step is LeaseStep.Renew or LeaseStep.Take)
            Pass(lease!, _podUid);
        else if (step == LeaseStep.Wait)
            WaitForVolume();
        return step;
    }

    public void Release()
    {
        if (Read() is { } lease && LeasePlanner.HolderOf(lease) == _podUid)
        {
            FollowsExpiry = LeasePlanner.FollowsExpiry(lease, LeaseStep.Renew, unchangedChecks: 0);
            Pass(lease, LeasePlanner.Nobody);
        }
    }

    /// <summary>Removes the mark of an expiry. Call it right after a step that has kept the lease.</summary>
    /// <exception cref="IOException">The lease is lost, or the volume can't be written.</exception>
    public void ForgetExpiry()
    {
        FollowsExpiry = false;
        Rename(_own!, _podUid);
    }

    /// <summary>Watches the lease long enough to see a renewal. It changes nothing.</summary>
    public async Task<bool> IsRenewedByOtherAsync()
    {
        var first = Read();
        if (!IsHeldByOther(first))
            return false;
        var wait = new Wait(
            "a renewal of the lease", 2.5 * LeasePlanner.RenewalInterval, LeasePlanner.CheckInterval, pod.Time);
        while (await wait.TryPauseAsync(CancellationToken.None))
        {
            var lease = Read();
            if (lease != first)
                return IsHeldByOther(lease);
        }

        return false;
    }

    /// <summary>The rename fails if another pod has taken the lease, or if somebody has deleted it.</summary>
    private bool TryRenewByName()
    {
        if (_own is null)
            return false;
        try
        {
            Rename(_own, _podUid);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private bool IsHeldByOther(string? lease)
    {
        var holder = lease is null ? LeasePlanner.Nobody : LeasePlanner.HolderOf(lease);
        return holder != _podUid && holder != LeasePlanner.Nobody;
    }

    /// <summary>
    /// Reads the lease, which is the name of a file; null if there is no lease. A data folder that was copied over
    /// another has several such files. This pod's lease counts first, and then a lease of any other pod. Taking the
    /// lease removes the other files.
    /// </summary>
    private string? Read() => Names()
        .OrderByDescending(name => LeasePlanner.HolderOf(name) == _podUid)
        .ThenByDescending(IsHeldByOther)
        .ThenBy(name => name, StringComparer.Ordinal)
        .FirstOrDefault();

    private IReadOnlyList<string> Names()
    {
        try
        {
            return _files.ListFileNames(_folder);
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    }

    private void Pass(string lease, string holder)
    {
        var next = LeasePlanner.NextName(lease, holder, FollowsExpiry);
        var leftovers = Names().Where(name => name != lease && name != next).ToList();
        Rename(lease, holder);
        foreach (var name in leftovers)
            _files.Delete($"{_folder}/{name}");
    }

    private void Rename(string lease, string holder)
    {
        var next = LeasePlanner.NextName(lease, holder, FollowsExpiry);
        _files.Move($"{_folder}/{lease}", $"{_folder}/{next}");
        _own = holder == _podUid ? next : null;
    }

    /// <summary>
    /// Creates the first lease. A folder can't be renamed onto a folder that contains a file, so only one of two agents
    /// succeeds.
    /// </summary>
    private void Create()
    {
        var draft = $"{_folder}-{_podUid}";
        var name = LeasePlanner.NextName(null, _podUid, FollowsExpiry);
        _files.CreateFolder(draft);
        try
        {
            _files.WriteEmpty($"{draft}/{name}");
            _files.DeleteFolder(_folder, recursive: false);
            _files.Move(draft, _folder);
            _own = name;
        }
        catch (IOException)
        {
            _files.DeleteFolder(draft, recursive: true);
            throw;
        }
    }

    /// <summary>
    /// Writes a file to the volume, because reads may come from a cache. A write takes as long as the holder's renewal
    /// of the lease does.
    /// </summary>
    private void WaitForVolume()
    {
        try
        {
            _files.CreateFolder(parent);
            _files.Probe($"{parent}/waiting-{_podUid}");
        }
        catch (IOException exception) when (ErrorNumbers.IsVolumeFull(exception))
        {
            // The volume has answered, and that is all that counts.
        }
    }
}
