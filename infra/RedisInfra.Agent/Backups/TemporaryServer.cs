using System.Net.Sockets;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>The server in another container of the pod, which loads one file at a time.</summary>
internal sealed class TemporaryServer(RespConnection connection) : IAsyncDisposable
{
    public KeyServer Keys { get; } = KeyServer.From(connection);

    /// <summary>
    /// Connects, and loads the modules of the server's image, as the agent does for every other server.
    /// </summary>
    public static async Task<TemporaryServer> ConnectAsync()
    {
        var server = new TemporaryServer(await OpenAsync());
        var processId = (await server.Keys.InfoAsync("server", default)).Number("process_id");
        var loaded = (await server.ModulesAsync()).SelectMany(module => module.Items);
        var paths = JobPod.Processes.ListModules((int)processId).Except(loaded.Select(field => field.Text));
        await server.Keys.SendAsync([.. paths.Select(path => RespCommand.Create("MODULE", "LOAD", path))], default);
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

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private static async Task<RespConnection> OpenAsync()
    {
        try
        {
            return await RespConnection.ConnectAsync(new()
            {
                Name = "the temporary server",
                Connect = async _ => new NetworkStream(await Sidecar.ConnectAsync(PodLayout.Socket), ownsSocket: true),
                ConnectTimeout = Sidecar.StartTimeout,
                CommandTimeout = Retention.LongestRun,
            });
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            throw new UnreachableException(TemporaryServerLog.ExplainStart(exception));
        }
    }
}
