using System.Collections.Concurrent;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The settings that a run changes for its atomic migrations, and restores when it ends.</summary>
internal sealed class TemporarySettings(MoveContext context)
{
    private static readonly TimeSpan s_restoreTimeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(Member Member, string Name), (SlotTaskDialect Dialect, string Value)>
        _originals = [];

    /// <summary>Records the value that a setting gets back, and changes the setting.</summary>
    /// <returns>Whether the server has accepted the new value.</returns>
    public async Task<bool> TryChangeAsync(Member member, SlotTaskDialect dialect, string name, string from, string to)
    {
        _originals[(member, name)] = (dialect, from);
        var replies = await context.SendAsync(member, [RespCommand.Create("CONFIG", "SET", name, to)]);
        return !replies[0].IsError;
    }

    /// <summary>Restores the original values, except at members whose migrations are still running.</summary>
    public async Task RestoreAsync()
    {
        using var deadline = new CancellationTokenSource(s_restoreTimeout, context.Nodes.Time);
        await Task.WhenAll(_originals.Select(async entry =>
        {
            var ((member, name), (dialect, value)) = entry;
            try
            {
                var tasks = dialect.Read((await context.Nodes.ExecuteAsync(member, [dialect.List], deadline.Token))[0]);
                var set = RespCommand.Create("CONFIG", "SET", name, value);
                if (tasks.All(task => task.HasEnded))
                    await context.Nodes.ExecuteAsync(member, [set], deadline.Token);
            }
            catch (Exception exception) when (exception.IsRequestFailure() || exception is OperationCanceledException)
            {
                // A server that restarts gets the original value from its configuration file.
            }
        }));
    }
}
