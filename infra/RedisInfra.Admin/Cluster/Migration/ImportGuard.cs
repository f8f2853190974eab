using System.Collections.Concurrent;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Cluster;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Guards atomic imports at servers that take the slots although they have rejected imported commands (hazard 23). Such
/// a server is told to exit at the first rejection, and its rejections are counted in case it doesn't.
/// </summary>
internal sealed class ImportGuard(MoveContext context)
{
    /// <summary>The latest import of each destination, which has one at a time.</summary>
    private readonly ConcurrentDictionary<Member, SlotImport> _imports = [];

    private readonly ConcurrentDictionary<Member, Diagnostic> _losses = [];

    /// <summary>A finding for each destination that has taken slots without all of their keys.</summary>
    public IReadOnlyCollection<Diagnostic> Losses => [.. _losses.Values];

    /// <summary>Prepares the destination, just before the import starts.</summary>
    /// <exception cref="MoveTroubleException">The destination needs another method now.</exception>
    public async Task BeginAsync(ClusterMasters masters, SlotWindow window, SlotTaskDialect dialect)
    {
        if (!masters.ViewOf(window.To).FinishesRejectedImports)
            return;

        var view = await ReadViewAsync(window.To);
        if (view.NeedsReplicasToWrite)
            throw new MoveTroubleException($"{window.To.Name} has min-replicas-to-write now, and may reject keys");

        // Exiting would lose all keys of a server that has the only copy of them.
        if (view.HasAof || masters.ReplicasOf(window.To).Any())
            await ExitOnRejectionAsync(window.To, dialect);
        _imports[window.To] = new SlotImport(view, SlotSet.FromSlots(window.Slots));
    }

    /// <summary>Checks an import that has ended.</summary>
    /// <exception cref="MoveTroubleException">It has lost keys, which <see cref="Losses"/> reports.</exception>
    public async Task FinishedAsync(SlotWindow window)
    {
        if (!_imports.ContainsKey(window.To))
            return;

        Check(await ReadViewAsync(window.To));
        if (_losses.ContainsKey(window.To))
            throw new MoveTroubleException($"{window.To.Name} has rejected imported commands");
    }

    /// <summary>Checks the imports whose end this run has missed.</summary>
    public void Observe(ObservedCluster observed)
    {
        foreach (var view in observed.Live)
            Check(view);
    }

    /// <summary>Forgets the imports that have failed, because a new plan may move their slots in another way.</summary>
    public void ForgetUnfinished() => _imports.Clear();

    private void Check(NodeView.Live view)
    {
        if (!_imports.TryGetValue(view.Member, out var import) || !import.IsFinished(view))
            return;

        _imports.TryRemove(view.Member, out _);
        if (import.FindLoss(view) is { } loss)
            _losses[view.Member] = loss;
    }

    private async Task ExitOnRejectionAsync(Member destination, SlotTaskDialect dialect)
    {
        const string Name = MigrationSettings.RedisErrorBehavior;
        var reply = (await context.ExecuteAsync(destination, [RespCommand.Create("CONFIG", "GET", Name)]))[0];
        if (reply.Items is not [_, { Text: "ignore" }])
            return;

        // For this setting, an importing master counts as a replica of its source (networking.c, afterErrorReply).
        if (!await context.Settings.TryChangeAsync(destination, dialect, Name, from: "ignore", to: "panic-on-replicas"))
            context.Options.Report?.Invoke($"{destination.Name} keeps its {Name}, so keys that it rejects are lost");
    }

    private async Task<NodeView.Live> ReadViewAsync(Member destination) =>
        await context.Nodes.ObserveAsync(destination, context.Abort) as NodeView.Live
        ?? throw new MoveTroubleException($"{destination.Name} doesn't answer");
}
