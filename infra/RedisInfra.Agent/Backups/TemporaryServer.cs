using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The server in another container of the pod, which loads one file at a time.</summary>
internal sealed class TemporaryServer(RespConnection connection) : IAsyncDisposable
{
    public KeyServer Keys { get; } = KeyServer.From(connection);

    /// <summary>The server's version. It is read at the start, because the server may not survive a file.</summary>
    public ServerVersion Version { get; private set; } = null!;

    /// <summary>
    /// Connects, and gives the server the deployment's encodings, so that keys take the same memory as they will there.
    /// </summary>
    public static async Task<TemporaryServer> ConnectAsync(RestoreRequest request)
    {
        var server = new TemporaryServer(await OpenAsync());
        server.Version = ServerVersion.Of(await server.Keys.InfoAsync("server", default));
        await Sidecar.TrySetAsync(server.Keys, request.Encodings());
        return server;
    }

    public async Task<IReadOnlyList<RespValue>> ModulesAsync() =>
        (await Keys.ExecuteAsync(RespCommand.Create("MODULE", "LIST"), default)).Items;

    /// <summary>Replaces the server's data with the content of a file on the scratch volume.</summary>
    /// <returns>The server's INFO afterwards.</returns>
    public async Task<InfoText> LoadAsync(string path)
    {
        var link = JobPod.PathOf($"{BackupLayout.Scratch}/{BackupLayout.Loaded}");
        File.Delete(link);
        File.CreateSymbolicLink(link, Path.GetFileName(path));
        TemporaryServerLog.Clear();
        try
        {
            await Keys.ExecuteAsync(RespCommand.Create("DEBUG", "RELOAD", "NOSAVE"), default);
            return await Keys.InfoAsync("default", default);
        }
        finally
        {
            // A server that has crashed would load the file again when it starts.
            File.Delete(link);
        }
    }

    /// <summary>Replaces an AOF on the scratch volume with an RDB file of the data that it leads to.</summary>
    /// <returns>How many of its commands have failed. The load succeeds even then.</returns>
    public async Task<long> ConvertAofAsync(string path)
    {
        const string Errors = "total_error_replies";
        var folder = Scratch("appendonlydir");
        File.Move(path, $"{folder}/flushed.aof");
        await File.WriteAllTextAsync($"{folder}/appendonly.aof.manifest", "file flushed.aof seq 1 type b\n");

        var errorsBefore = (await Keys.InfoAsync("stats", default)).Number(Errors);
        await Keys.ExecuteAsync(RespCommand.Create("DEBUG", "LOADAOF"), default);
        Directory.Delete(folder, recursive: true);
        await Keys.ExecuteAsync(RespCommand.Create("SAVE"), default);
        File.Move(JobPod.PathOf($"{BackupLayout.Scratch}/{BackupLayout.Loaded}"), path);
        return (await Keys.InfoAsync("stats", default)).Number(Errors) - errorsBefore;
    }

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private static async Task<RespConnection> OpenAsync()
    {
        try
        {
            return await RespConnection.ConnectAsync(Sidecar.OptionsOf("the temporary server", PodLayout.Socket));
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            throw new UnreachableException(TemporaryServerLog.ExplainStart(exception));
        }
    }
}
