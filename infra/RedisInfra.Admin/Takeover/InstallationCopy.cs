using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>One attempt to copy all masters of a source, and to keep up with their clients.</summary>
internal sealed class InstallationCopy(Installation source, TargetServers target, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    private readonly List<MasterCopy> _masters = [];

    /// <summary>
    /// The code of all libraries that were loaded into the target, to notice when the source's libraries change.
    /// </summary>
    private string _loadedCode = "";

    /// <summary>The number of keys that were copied or compared so far.</summary>
    public long ProcessedKeys => _masters.Sum(master => master.ProcessedKeys);

    public long MisplacedKeys => _masters.Sum(master => master.MisplacedKeys);

    /// <summary>Whether all masters report the keys that clients change.</summary>
    public bool IsTracking { get; private set; } = true;

    /// <summary>The largest changed key of each master in the last round, with its size in bytes.</summary>
    public IEnumerable<(string, long)> LargestChangedKeys => _masters.Select(master => master.LargestChangedKey);

    /// <summary>A key that a client is known to have written since the start; null if there is none.</summary>
    public string? WrittenKey => _masters.Select(master => master.WrittenKey).OfType<string>().FirstOrDefault();

    public async Task StartAsync(ServerAccess access, CancellationToken cancellationToken)
    {
        var route = source.Router();
        foreach (var (index, master) in source.Masters.Index())
        {
            var copy = await MasterCopy.OpenAsync(
                access, master, key => route(key) == index, target, cancellationToken);
            _masters.Add(copy);
        }

        foreach (var master in _masters)
            IsTracking &= await master.TryStartTrackingAsync(access, cancellationToken);
    }

    public Task CopyAllAsync(Action progress, CancellationToken cancellationToken) =>
        RunAtEachMasterAsync((master, stop) => master.CopyAllAsync(stop), progress, cancellationToken);

    /// <summary>Keeps copying the clients' changes until the target has saved and replicated its keys.</summary>
    public Task WaitUntilDurableAsync(int replicas, Action<string> report, CancellationToken cancellationToken)
    {
        var durable = target.WaitUntilDurableAsync(replicas, report, cancellationToken);
        return RunAtEachMasterAsync((_, _) => Task.CompletedTask, () => { }, cancellationToken, otherWork: durable);
    }

    /// <summary>Copies the changes of all masters, and their functions.</summary>
    public async Task CopyChangesAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(_masters.Select(master => master.CopyChangesAsync(cancellationToken)));

        var libraries = _masters.SelectMany(master => master.Libraries)
            .DistinctBy(library => library.Code.Text)
            .ToList();
        var conflict = libraries.GroupBy(library => library.Name.Text).FirstOrDefault(versions => versions.Count() > 1);
        if (conflict is not null)
            throw new IOException($"its masters have different code for the library {conflict.Key}");

        var code = string.Join('\0', libraries.Select(library => library.Code.Text));
        if (code != _loadedCode)
            await target.ReplaceLibrariesAsync(libraries, cancellationToken);
        _loadedCode = code;
    }

    /// <summary>Checks the target after a round in which nobody could write.</summary>
    /// <exception cref="IOException">The target has more or fewer keys than the source.</exception>
    public async Task CheckKeyCountAsync(CancellationToken cancellationToken)
    {
        var actual = await target.CheckAndCountAsync(cancellationToken);
        var expected = _masters.Sum(master => master.PersistentKeys);

        // Misplaced keys aren't copied, and their number isn't exact: SCAN may list a key twice, and clients may have
        // added more. So with misplaced keys, only a surplus can be detected.
        var lacksKeys = actual < expected && MisplacedKeys == 0;
        if (actual > expected || lacksKeys)
        {
            throw new IOException(
                $"the source has {Amounts.Count(expected, "key")} without an expiry, and the copy has "
                + $"{Amounts.Count(actual)}. Does a client write to the new servers, or past the old proxies?");
        }
    }

    /// <exception cref="IOException">A key that isn't known to be in use differs from its copy.</exception>
    public async Task CompareAsync(Action progress, CancellationToken cancellationToken)
    {
        var names = new List<string>();
        var count = 0L;
        await CopyChangesAsync(cancellationToken);
        await RunAtEachMasterAsync(
            (master, stop) => master.CompareAsync(AddDifference, stop), progress, cancellationToken);
        if (count > 0)
        {
            throw new IOException(
                $"the copy differs in {Amounts.Count(count, "key")}, such as {string.Join(", ", names)}"
                + (IsTracking ? "" : ". The source doesn't report changes, so all its writers must be stopped"));
        }

        void AddDifference(string name)
        {
            lock (names)
            {
                if (count < Amounts.MaxNamed)
                    names.Add(name);
                count++;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var master in _masters)
            await master.DisposeAsync();
    }

    /// <summary>
    /// Runs work at all masters in parallel. A master that has finished keeps copying its clients' changes until all
    /// work is done. The first failure stops the work at all masters.
    /// </summary>
    private async Task RunAtEachMasterAsync(
        Func<MasterCopy, CancellationToken, Task> work, Action progress, CancellationToken cancellationToken,
        Task? otherWork = null)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var works = _masters.Select(master => work(master, stop.Token)).ToList();
        var allWork = Task.WhenAll([.. works, otherWork ?? Task.CompletedTask]);
        var followers = _masters
            .Zip(works, (master, masterWork) => KeepUpAsync(master, masterWork, allWork, stop.Token))
            .ToList();

        var allFollowers = Task.WhenAll(followers);
        while (!allFollowers.IsCompleted && !followers.Any(follower => follower.IsFaulted))
        {
            progress();
            await Task.WhenAny(allFollowers, Task.Delay(s_pollInterval, time, CancellationToken.None));
        }

        if (followers.FirstOrDefault(follower => follower.IsFaulted) is { } failed)
        {
            await stop.CancelAsync();
            // WhenAny waits without throwing, so the failure is reported, and not a cancellation that it has caused.
            await Task.WhenAny(Task.WhenAll(followers));
            await failed;
        }

        await Task.WhenAll([.. followers, allWork]);
    }

    /// <summary>Waits for the work of a master, and then copies its changes until all other work is done.</summary>
    private async Task KeepUpAsync(
        MasterCopy master, Task masterWork, Task allWork, CancellationToken cancellationToken)
    {
        await masterWork;
        while (true)
        {
            var pause = Task.Delay(s_pollInterval, time, cancellationToken);
            if (await Task.WhenAny(allWork, pause) == allWork)
                return;

            await pause; // Throws if the copy was stopped.
            if (master.IsBehind)
                await master.CopyChangesAsync(cancellationToken);
        }
    }
}
