using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent;

/// <summary>The downloaded files, as a source of keys.</summary>
internal sealed class RestoreSource(RestoreFiles files, TemporaryServer temporary)
{
    private const int PartBytes = 1 << 20;

    private (int Index, InfoText? Info) _loaded = (-1, null);

    public RestoreFiles Files => files;

    /// <summary>
    /// The temporary server with the loaded file. If that server stops, another attempt wouldn't help.
    /// </summary>
    public KeyServer Server => temporary.Keys with
    {
        SendAsync = async (commands, _) =>
        {
            try
            {
                // Cancelling would close the connection, which the next attempt needs.
                return await temporary.Keys.SendAsync(commands, CancellationToken.None);
            }
            catch (RedisConnectionException exception)
            {
                throw Failure(_loaded.Index, exception.Message);
            }
        },
    };

    /// <returns>The INFO of the server with that file.</returns>
    public async Task<InfoText> LoadAsync(int index)
    {
        try
        {
            if (_loaded.Index != index)
                _loaded = (index, await temporary.LoadAsync(RestoreFiles.PathOf(index)));
            var info = _loaded.Info!;
            if (info.KeyCount < files.All[index].Keys)
                throw new DiagnosticException(LoadFailure.LacksKeys(files.All[index], info.KeyCount));
            return info;
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            throw new DiagnosticException(TemporaryServerLog.ExplainLoad(
                files.All[index], RestoreFiles.PathOf(index), temporary.Version, exception));
        }
    }

    /// <param name="file">The loaded file.</param>
    /// <param name="target">The masters that get its keys.</param>
    /// <param name="onMisplacedKey">Called for each key that is left out, because it belongs to another shard.</param>
    public KeyCopier CopierOf(BackupFile file, RestoreTarget target, Action? onMisplacedKey = null)
    {
        var routeInBackup = KeyRouters.Create(file, files.Backup?.Manifest!.Ring);
        return new(Server, Route, Math.Min(PartBytes, target.MaxKeyBytes)) { IsPrivate = true };

        int Route(ReadOnlySpan<byte> key)
        {
            if (routeInBackup(key) >= 0)
                return target.Route(key);
            onMisplacedKey?.Invoke();
            return -1;
        }
    }

    private DiagnosticException Failure(int index, string why) => new(BackupErrors.FileDoesNotLoad.At(
        files.All[index].Name, $"The temporary server couldn't load the file: {why.TrimEnd('.')}."));
}
