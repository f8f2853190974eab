using RedisInfra.Admin.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>One attempt to copy all masters of a source, and to keep up with their clients.</summary>
internal sealed class InstallationCopy(Installation source, TargetServers target, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);

    private readonly List<MasterCopy> _masters = [];
    private string _loaded = "";

    public long Listed => _masters.Sum(master => master.Listed);

    public long MisplacedKeys => _masters.Sum(master => master.MisplacedKeys);

    /// <summary>Whether it learns of all changes.</summary>
    public bool IsFollowing { get; private set; } = true;

    /// <summary>The largest key of each master in the last round.</summary>
    public IEnumerable<(string, long)> Busiest => _masters.Select(master => master.Busiest);

    /// <summary>A key that a client is known to have written since the start; null if there is none.</summary>
    public string? Written => _masters.Select(master => master.Written).OfType<string>().FirstOrDefault();

    public async Task StartAsync(ServerAccess access, CancellationToken token)
    {
        var route = source.Router();
        foreach (var (index, master) in source.Masters.Index())
            _masters.Add(await MasterCopy.OpenAsync(access, master, key => route(key) == index, target, token));
        foreach (var master in _masters)
            IsFollowing &= await master.FollowAsync(access, token);
    }

    public Task CopyAllAsync(Action progress, CancellationToken token) =>
        EachAsync((master, limit) => master.CopyAllAsync(limit), progress, token);

    /// <summary>Keeps up with the clients until the target has saved and replicated what it has.</summary>
    public Task KeepAsync(int replicas, Action<string> report, CancellationToken token) => EachAsync(
        (_, _) => Task.CompletedTask, () => { }, token, target.KeepAsync(replicas, report, token));

    /// <summary>Copies the changes of all masters, and their functions.</summary>
    public async Task RoundAsync(CancellationToken token)
    {
        await Task.WhenAll(_masters.Select(master => master.RoundAsync(token)));
        List<FunctionLibrary> libraries =
            [.. _masters.SelectMany(master => master.Libraries).DistinctBy(library => library.Code.Text)];
        if (libraries.GroupBy(library => library.Name.Text).FirstOrDefault(same => same.Count() > 1) is { } twice)
            throw new IOException($"its masters have different code for the library {twice.Key}");
        var code = string.Join('\0', libraries.Select(library => library.Code.Text));
        if (code != _loaded)
            await target.LoadAsync(libraries, token);
        _loaded = code;
    }

    /// <summary>Checks the target after a round in which nobody could write.</summary>
    /// <exception cref="IOException">It has more or fewer keys than the source.</exception>
    public async Task CountAsync(CancellationToken token)
    {
        var (found, expected) = (await target.CheckAsync(token), _masters.Sum(master => master.PersistentKeys));
        // SCAN may list a stray key twice, and clients may have added more of them.
        if (found > expected || (found < expected && MisplacedKeys == 0))
        {
            throw new IOException(
                $"the source has {Amounts.Count(expected, "key")} without an expiry, and the copy has "
                + $"{Amounts.Count(found)}. Does a client write to the new servers, or past the old proxies?");
        }
    }

    /// <exception cref="IOException">A key that isn't known to be in use differs from its copy.</exception>
    public async Task CompareAsync(Action progress, CancellationToken token)
    {
        var (names, count) = (new List<string>(), 0L);
        await RoundAsync(token);
        await EachAsync((master, limit) => master.CompareAsync(Differs, limit), progress, token);
        if (count > 0)
        {
            throw new IOException(
                $"the copy differs in {Amounts.Count(count, "key")}, such as {string.Join(", ", names)}"
                + (IsFollowing ? "" : ". The source doesn't report changes, so all its writers must be stopped"));
        }

        void Differs(string name)
        {
            lock (names)
            {
                if (count++ < Amounts.MaxNamed)
                    names.Add(name);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var master in _masters)
            await master.DisposeAsync();
    }

    /// <summary>A master that has finished keeps up with its clients. The first failure stops all.</summary>
    private async Task EachAsync(
        Func<MasterCopy, CancellationToken, Task> work, Action progress, CancellationToken token, Task? other = null)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(token);
        var works = _masters.Select(master => work(master, stop.Token)).ToList();
        var all = Task.WhenAll([.. works, other ?? Task.CompletedTask]);
        var followers = _masters.Zip(works, async (master, own) =>
        {
            await own;
            while (await Task.WhenAny(all, Task.Delay(s_poll, time, stop.Token)) is var first && first != all)
            {
                await first;
                if (master.IsBehind)
                    await master.RoundAsync(stop.Token);
            }
        }).ToList();
        for (var ended = Task.WhenAll(followers); !ended.IsCompleted && !followers.Any(one => one.IsFaulted);)
        {
            progress();
            await Task.WhenAny(ended, Task.Delay(s_poll, time, CancellationToken.None));
        }

        if (followers.FirstOrDefault(one => one.IsFaulted) is { } failed)
        {
            await stop.CancelAsync();
            await Task.WhenAny(Task.WhenAll(followers));
            await failed;
        }

        await Task.WhenAll([.. followers, all]);
    }
}
