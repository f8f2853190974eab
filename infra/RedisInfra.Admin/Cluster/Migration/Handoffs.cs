using System.Collections.Concurrent;
using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Slots;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// At the end of an atomic migration, the source pauses writes until the destination has taken over. If that pause runs
/// out, it takes writes again, and a destination that only hung takes the slots without them (hazard 20). So sources
/// get a long pause, and are asked afterwards whether they have given up.
/// </summary>
internal sealed class Handoffs(MoveContext context)
{
    private static readonly TimeSpan s_restoreWithin = TimeSpan.FromSeconds(5);
    private readonly ConcurrentDictionary<Member, (SlotTaskDialect Dialect, long Before)> _lengthened = [];
    private readonly ConcurrentQueue<(SlotWindow Window, SlotTaskDialect Dialect, string Id)> _started = [];

    public async Task LengthenPauseAsync(Member source, SlotTaskDialect dialect)
    {
        var (name, wanted) = dialect.LongPause;
        var reply = (await context.SendAsync(source, [RespCommand.Of("CONFIG", "GET", name)]))[0];
        if (reply.Items is [_, { Integer: var before }] && before < wanted)
        {
            _lengthened[source] = (dialect, before);
            reply = (await context.SendAsync(source, [RespCommand.Of("CONFIG", "SET", name, $"{wanted}")]))[0];
        }
        if (reply.IsError)
            context.Options.Say?.Invoke($"{source.Name} keeps its {name}, so a destination that hangs can lose writes");
    }

    public void Started(SlotWindow window, SlotTaskDialect dialect, string id) =>
        _started.Enqueue((window, dialect, id));

    /// <summary>Finds the migrations that their source has given up, and whose destination has the slots.</summary>
    public async Task<IEnumerable<Diagnostic>> CheckAsync(ObservedCluster observed)
    {
        var moved = _started.Where(one => observed.Of(one.Window.From) is not null && observed.Live.Any(view =>
            view.Member.Shard == one.Window.To.Shard && one.Window.Slots.Any(view.Self.Slots.Contains)));
        var found = await Task.WhenAll(moved.GroupBy(one => one.Window.From).Select(async same =>
        {
            var reply = (await context.ExecuteAsync(same.Key, [same.First().Dialect.List]))[0];
            return from one in same
                   let tries = one.Dialect.Read(reply).Where(task => task.Id == one.Id).ToList()
                   where tries.Count > 0 && tries.All(task => task is { HasEnded: true, IsDone: false })
                   select Late(one.Window, tries[0].Error.Trim().TrimEnd('.'));
        }));
        _started.Clear();
        return found.SelectMany(some => some);
    }

    /// <summary>Sets the pauses back, except where a migration still needs it.</summary>
    public async Task RestoreAsync()
    {
        using var deadline = new CancellationTokenSource(s_restoreWithin, context.Nodes.Time);
        await Task.WhenAll(_lengthened.Select(async one =>
        {
            var (source, (dialect, before)) = one;
            try
            {
                var tasks = dialect.Read((await context.Nodes.ExecuteAsync(source, [dialect.List], deadline.Token))[0]);
                var set = RespCommand.Of("CONFIG", "SET", dialect.LongPause.Setting, $"{before}");
                if (tasks.All(task => task.HasEnded))
                    await context.Nodes.ExecuteAsync(source, [set], deadline.Token);
            }
            catch (Exception exception)
                when (NodeObserver.IsSilence(exception) || exception is OperationCanceledException)
            {
                // A server that restarts reads its file again.
            }
        }));
    }

    private static Diagnostic Late(SlotWindow window, string error) => new(
        "RI3258", $"slots {SlotSet.OfSlots(window.Slots)}",
        $"{window.To.Name} has taken them after {window.From.Name} had given up waiting for that ({error})",
        $"writes that {window.From.Name} has accepted in between are lost",
        "Find that time in the logs of both, and repeat the writes of your applications");
}
