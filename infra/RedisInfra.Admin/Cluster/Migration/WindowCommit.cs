using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Gives a window's slots to their new owner: first at the destination, then at the source, then at the masters that
/// haven't heard the destination's announcement (redis #7116, #9223), and waits until all masters agree. SETSLOT NODE
/// at the destination would delete keys that the source still has, so the source is checked for keys right before,
/// every time (hazard 4).
/// </summary>
internal sealed class WindowCommit(MoveContext context, ClusterMasters masters, SlotWindow window)
{
    /// <summary>The assumed number of keys of a slot that should be empty but isn't.</summary>
    private const int KeysLeft = 32;

    /// <summary>Commits and returns an empty list, or returns the slots of which the source still has keys.</summary>
    public async Task<List<(int Slot, long Keys)>> TryAsync()
    {
        await context.Commits.EnterAsync();
        try
        {
            var left = await CheckAsync();
            if (left.Count > 0)
                return left;
            List<RespCommand> setOwner = [.. window.Slots.Select(slot => SlotCommands.Owner(slot, window.ToId))];
            await ClaimAsync(setOwner);
            context.Tally.Step();
            await context.ExecuteAsync(window.From, setOwner);
            await masters.AgreeAsync(window, tell: member => context.ExecuteAsync(member, setOwner));
            return [];
        }
        finally
        {
            context.Commits.Leave();
        }
    }

    private async Task ClaimAsync(IReadOnlyList<RespCommand> setOwner)
    {
        if (masters.ViewOf(window.To).WaitsInSetSlot)
        {
            await context.ExecuteAsync(window.To, setOwner);
            return;
        }
        var replies = await context.ExecuteAsync(window.To, SlotCommands.Claim(window.Slots, window.ToId));
        var error = replies[^1].Items.FirstOrDefault(reply => reply.IsError);
        if (error.IsError)
            throw new RedisErrorException(setOwner[0].Name, error.Text);
    }

    private async Task<List<(int Slot, long Keys)>> CheckAsync()
    {
        // The source's role is read after its keys, in case it has changed meanwhile.
        List<RespCommand> commands =
            [.. window.Slots.Select(slot => SlotCommands.ListKeys(slot, 1)), SlotCommands.Nodes];
        var atSource = context.SendAsync(window.From, commands);
        var atDestination = context.SendAsync(window.To, [SlotCommands.Nodes]);
        await Task.WhenAll(atSource, atDestination);
        var replies = await atSource;
        var source = WindowRoles.Read(window.From, replies[^1]);
        var destination = WindowRoles.Read(window.To, (await atDestination)[0]);
        var problem = WindowRoles.SourceProblem(source, window, isOpen: true)
            ?? WindowRoles.DestinationProblem(destination, window, isOpen: true)
            ?? WindowRoles.EpochProblem(source, destination, window);
        if (problem is not null)
            throw new MoveTroubleException(problem);
        var left = new List<(int, long)>();
        for (var i = 0; i < window.Slots.Length; i++)
        {
            if (replies[i].Kind != RespKind.Array)
                throw new MoveTroubleException($"{window.From.Name}: CLUSTER GETKEYSINSLOT: {replies[i]}");
            if (replies[i].Items.Count > 0)
                left.Add((window.Slots[i], KeysLeft));
        }
        return left;
    }
}
