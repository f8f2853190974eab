using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Copies the keys of the files that a survey has checked, and records each finished file.</summary>
internal sealed class RestoreCopy(
    RestoreScope scope, RestoreSource source, RestoreTarget target, RestoreSurvey survey, RestoreJournal journal)
{
    private long _totalKeys;
    private long _copiedKeys;
    private long _reportedPercent = -1;

    public async Task RunAsync()
    {
        var filters = journal.FilesLeft.ToDictionary(
            index => index, index => new RestoreKeyFilter(scope, source.Files, index, target));
        _totalKeys = filters.Keys.Sum(index => survey.Files[index].Keys);

        // The payload of a large key counts towards maxmemory, and the server copies it. So these keys come while the
        // servers have the most room.
        foreach (var (index, key) in survey.LargeKeys.Where(large => filters.ContainsKey(large.File)))
        {
            if (filters[index].MasterOf(key) is { } master)
                await target.Masters[master].Writer.AddAsync(key, filters[index].Counts[master], default);
        }

        // The last file comes first, because the survey has left it in the temporary server.
        foreach (var (index, filter) in filters.OrderByDescending(entry => entry.Key))
        {
            await source.EachKeyAsync(index, key => CopyAsync(index, filter, key));
            await Task.WhenAll(target.Masters.Select(master => master.Writer.FlushAsync(default)));
            await journal.RecordAsync(index, filter.Counts);
        }
    }

    private async ValueTask CopyAsync(int index, RestoreKeyFilter filter, SnapshotKey key)
    {
        ReportProgress();
        if (survey.IsAmongLargeKeys(index, key) || filter.MasterOf(key) is not { } master)
            return;

        var writer = target.Masters[master].Writer;
        var counts = filter.Counts[master];
        if (writer.TransferOf(key.Value) == KeyTransfer.Rebuilt)
            await writer.RebuildAsync(await source.SelectAsync(index, key.Database), key, counts, default);
        else
            await writer.AddAsync(key, counts, default);
    }

    private void ReportProgress()
    {
        var percent = 100 * ++_copiedKeys / Math.Max(1, _totalKeys);
        if (percent != _reportedPercent)
            JobPod.Log.Write("copy", $"restoring {Amounts.Count(_copiedKeys)} of {Amounts.Count(_totalKeys, "key")}");
        _reportedPercent = percent;
    }
}
