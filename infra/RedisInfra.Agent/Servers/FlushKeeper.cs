using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Notices FLUSHALL and FLUSHDB, and keeps the AOF from before them for <c>redisinfra restore --before-flush</c>. It
/// has a loop of its own, because the volume may hang.
/// </summary>
internal sealed class FlushKeeper(ServerFiles files, LocalServer server)
{
    /// <summary>While its disk is slow, a server postpones writing to its AOF for 2 s.</summary>
    private const int MaxSearches = 5;

    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);

    private readonly Pod _pod = files.Pod;
    private readonly AofLinks _links = new(files.Pod, files.Data);
    private readonly Pause _pause = new(files.Pod.Time);
    private readonly SemaphoreSlim _lock = new(1, 1);

    /// <summary>The last INFO whose flushes were all noticed; null before the first.</summary>
    private InfoText? _before;

    private int _searches;

    /// <summary>Whether the last flush was found in the AOF before the server had counted it.</summary>
    private bool _isCountDue;

    /// <inheritdoc cref="HealthReport.Flush"/>
    public NotedFlush? Flush { get; private set; }

    public async Task RunAsync()
    {
        while (true)
        {
            await StepAsync();
            await _pause.WaitAsync(s_interval);
        }
    }

    public AgentReply Send(long bytes)
    {
        if (Flush is not { } flush || !flush.IsKept() || flush.Data.Bytes != bytes)
            return new(AgentOutcome.Refused, Flush?.WhyNotKept ?? "it no longer has the AOF from before that flush");
        return AgentReply.Done with { Body = (_links.PathsOf(flush), bytes) };
    }

    /// <summary>Looks at the server first, so that a flush of the last second doesn't appear afterwards.</summary>
    public async Task<AgentReply> ForgetAsync()
    {
        await StepAsync();
        return await LockedAsync(() =>
        {
            Forget();
            return Task.FromResult(AgentReply.Done);
        });
    }

    /// <summary>The server may be down, and a volume may have no hard links. Neither is this loop's concern.</summary>
    private Task<InfoText?> StepAsync() => Requests.TryAsync(() => LockedAsync<InfoText?>(async () =>
    {
        if (_before is null)
            Flush = _links.ReadKept();

        // The lengths of the parts come before INFO, so a flush of which INFO has no sign yet is beyond them.
        var parts = _links.ReadParts();
        var info = await server.InfoAsync("server", "memory", "persistence", "replication", "keyspace", "commandstats");
        await ReviewKeptAsync(info);
        var areAllNoticed = _before is null || await TryToNoteAsync(_before, info);

        // Between two runs of the server, a repair may have replaced a part by another file with its name.
        var mayFollow = parts.Count > 0 && FlushRules.HasContinuousAof(info);
        if (!mayFollow || info.Text("run_id") != _before?.Text("run_id"))
            _links.Unfollow();
        if (!areAllNoticed)
            return info;

        _before = info;
        if (mayFollow)
            _links.Follow(parts);
        return info;
    }));

    /// <returns>False if a flush may not have reached the AOF or the server's counters yet.</returns>
    private async Task<bool> TryToNoteAsync(InfoText before, InfoText now)
    {
        var isCounted = FlushRules.HasCountedFlush(before, now);
        if (!isCounted && !FlushRules.MayFlushInBackground(before, now))
            return true;

        // A search finds each flush only once, so whatever can fail comes first.
        var slots = files.Kind == ServerKind.Cluster ? await ReadSlotsAsync() : null;
        var mayLearnMore = ++_searches <= MaxSearches && (_links.IsFollowing || !isCounted);
        var found = mayLearnMore && _links.IsFollowing ? _links.FindNewFlushes() : [];
        if (mayLearnMore && found.Count == 0)
            return false;

        _searches = 0;
        var isOnlyCounted = found.Count == 0 && isCounted && !_isCountDue;
        _isCountDue = found.Count > 0 && !isCounted;
        if (found.Exists(flush => flush.IsOwn))
        {
            Forget();
            return true;
        }

        var losses = found.FindAll(flush => !FlushRules.WasEmpty(flush, before, _links.KnownBytes));
        if (losses.Count > 0 || (isOnlyCounted && before.KeyCount > 0))
            Note(FlushRules.Describe(losses, before, slots, _pod.Time.GetUtcNow()), before, isInAof: found.Count > 0);
        return true;
    }

    private void Note(NotedFlush flush, InfoText before, bool isInAof)
    {
        if (Flush is { } first && first.IsKept())
        {
            // Only the AOF tells which databases a flush has emptied.
            Flush = first.FollowedBy(isInAof ? flush : flush with { Databases = first.Databases });
            _links.Save(Flush);
            return;
        }

        // An application that flushes again and again must not fill the history.
        var isNews = Flush is null;
        var whyNot = before.Number("aof_enabled") == 1 ? "the agent couldn't link the AOF" : "the server has no AOF";
        Flush = isInAof ? _links.Keep(flush) : flush with { WhyNotKept = whyNot };
        var advice = isInAof ? "redisinfra restore NAME --before-flush brings the keys back" : whyNot;
        if (isNews)
            _pod.Log.Write(EventNames.Flush, $"{flush.Describe()}; {advice}");
    }

    /// <summary>Gives up a flush that is too old, and files that are incomplete or take too much room.</summary>
    private async Task ReviewKeptAsync(InfoText info)
    {
        if (Flush is not { } flush)
            return;

        var hasExpired = _pod.Time.GetUtcNow() - flush.Time > NotedFlush.Lifetime;
        if (hasExpired && !await server.HasRestoreMarkerAsync())
        {
            Forget();
        }
        else if (flush.Parts.Count > 0 && FindReasonToGiveUp(flush, info) is { } why)
        {
            _links.DeleteKept();
            Flush = flush with { Parts = [], WhyNotKept = why };
        }
    }

    private string? FindReasonToGiveUp(NotedFlush flush, InfoText info)
    {
        if (!_links.AreComplete(flush))
            return "the kept files are gone or incomplete";
        var extra = _links.ExtraBytes(flush);
        return extra > 0 && !FlushRules.HasRoom(Disk(extra), info) ? "the volume needed the room" : null;
    }

    /// <summary>The kubelet evicts a pod whose emptyDir exceeds its limit. The file system doesn't know.</summary>
    private DiskUse Disk(long keptBytes)
    {
        var disk = _pod.Files.MeasureVolume(_pod.PathOf(PodLayout.DataFolder));
        if (!long.TryParse(_pod.Variable(PodLayout.DataLimit), out var limit))
            return disk;
        return new(limit, Math.Min(disk.FreeBytes, limit - files.Data.Bytes - keptBytes));
    }

    private void Forget()
    {
        _links.DeleteKept();
        Flush = null;
    }

    private async Task<string?> ReadSlotsAsync()
    {
        var nodes = await server.ReadNodesAsync();
        return nodes.ShardPeers.Append(nodes.Self).FirstOrDefault(node => node is { HasSlots: true })?.Slots.ToString();
    }

    private async Task<T> LockedAsync<T>(Func<Task<T>> work)
    {
        await _lock.WaitAsync();
        try
        {
            return await work();
        }
        finally
        {
            _lock.Release();
        }
    }
}
