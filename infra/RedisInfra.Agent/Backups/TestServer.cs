using System.Net;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The server in another container of the pod that stands in for a master during a test restore.</summary>
internal static class TestServer
{
    private const string Name = "the test server";
    private const string DefaultUser = "default";

    private static readonly string s_password = $"{Guid.NewGuid():N}{Guid.NewGuid():N}";
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The options with which the user that restores connects.</summary>
    public static RespConnectionOptions OptionsOf(BackupServer server) => new()
    {
        Name = Name,
        Host = server.Host,
        User = BackupLayout.RestoreUser,
        Password = s_password,
        Connect = async cancellationToken =>
            await JobPod.Network.ConnectAsync(new DnsEndPoint(server.Host, server.Port), cancellationToken),
    };

    /// <summary>Empties the server, and gives it the settings and the user of a master.</summary>
    /// <param name="settings">The settings of the restore into this server.</param>
    public static async Task ResetAsync(BackupSettings settings)
    {
        await using var connection = await ConnectAsync();
        var server = KeyServer.From(connection);
        var rules = settings.Test!.UserRules.Split(' ');
        await server.ExecuteAsync(
            [
                RespCommand.Create("ACL", "SETUSER", DefaultUser, "resetpass", $">{s_password}"),
                RespCommand.Create(["ACL", "SETUSER", BackupLayout.RestoreUser, "on", $">{s_password}", .. rules]),
                RespCommand.Create("FLUSHALL", "SYNC"),
                RespCommand.Create("FUNCTION", "FLUSH", "SYNC"),
            ],
            default);
        await ConfigureAsync(server, settings.Restore!);
        await CreateBacklogAsync(server, settings.Servers[0]);
        if (settings.Topology == BackupTopology.Cluster)
            await TakeAllSlotsAsync(server);
    }

    /// <summary>Does what a master's agent does after the checks of a restore, when it sees the marker.</summary>
    public static async Task RaiseMaxMemoryAsync(RestoreRequest request)
    {
        await using var connection = await ConnectAsync();
        var raise = RespCommand.Create("CONFIG", "SET", "maxmemory", $"{RestoreHeadroom.Raise(request.MaxMemory)}");
        await KeyServer.From(connection).ExecuteAsync(raise, default);
    }

    /// <summary>The libraries of functions that a restore has loaded.</summary>
    public static async Task<List<FunctionLibrary>> ReadLibrariesAsync()
    {
        await using var connection = await ConnectAsync();
        return [.. FunctionLibrary.Read(await connection.ExecuteAsync(FunctionLibrary.ListCommand))];
    }

    /// <summary>A new server accepts any password for its default user.</summary>
    private static Task<RespConnection> ConnectAsync() => RespConnection.ConnectAsync(
        Sidecar.OptionsOf(Name, BackupLayout.TestSocket) with { User = DefaultUser, Password = s_password });

    private static async Task ConfigureAsync(KeyServer server, RestoreRequest request)
    {
        // The server refuses directives that only apply at its start. Its arguments include the relevant ones.
        await Sidecar.TrySetAsync(server, ConfigText.Settings(request.Config));
        await server.ExecuteAsync(
            RespCommand.Create(
                "CONFIG", "SET", "maxmemory", $"{request.MaxMemory}", "maxmemory-policy", request.Policy,
                "repl-backlog-ttl", "0", "repl-diskless-sync", "yes", "repl-diskless-sync-delay", "0"),
            default);
    }

    /// <summary>
    /// The replication backlog takes a part of maxmemory. A master gets it with its first replica or its first backup.
    /// </summary>
    private static async Task CreateBacklogAsync(KeyServer server, BackupServer address)
    {
        var info = await server.ExecuteAsync(RespCommand.Create("INFO"), default);
        var reading = new ServerReading(address, info.Text);
        if (reading.Info.Number("repl_backlog_active") == 1)
            return;
        await using var snapshot = await SnapshotStream.OpenAsync(
            OptionsOf(address) with { User = DefaultUser }, reading);
        await snapshot.BeginAsync();
    }

    private static async Task TakeAllSlotsAsync(KeyServer server)
    {
        // After the first file, the server refuses this command, because it has the slots.
        await server.SendAsync(
            [RespCommand.Create("CLUSTER", "ADDSLOTSRANGE", "0", $"{SlotRange.SlotCount - 1}")], default);
        var wait = new Wait($"{Name} to serve its slots", Sidecar.StartTimeout, s_pollInterval, TimeProvider.System);
        while (true)
        {
            var info = await server.ExecuteAsync(RespCommand.Create("CLUSTER", "INFO"), default);
            if (info.Text.Contains("cluster_state:ok", StringComparison.Ordinal))
                return;
            if (!await wait.TryPauseAsync(CancellationToken.None))
                throw new IOException(wait.TimeoutMessage);
        }
    }
}
