using RedisInfra.Redis.Resp;

namespace Lab.Tests.Cluster;

/// <summary>What must hold when a cluster gets or loses members.</summary>
internal static class ScalingChecks
{
    private const int SlotCount = 16384;

    /// <summary>
    /// Waits until the cluster has exactly so many members, all know each other, and slots and replicas are even.
    /// </summary>
    public static Task IsEvenAsync(this LiveCluster cluster, int shards, int members)
    {
        var seen = "";
        return Poll.UntilAsync(
            AllAgreeAsync, Poll.Healing, () => $"{shards} even shards of {members} members; last seen:\n{seen}");

        async Task<bool> AllAgreeAsync()
        {
            var pods = await cluster.AddressesAsync();
            seen = string.Join(' ', pods.Keys);
            if (pods.Count != members)
                return false;

            try
            {
                foreach (var address in pods.Values)
                {
                    seen = await cluster.AskAsync(address, "CLUSTER", "NODES");
                    if (!IsEven(seen, shards, members))
                        return false;
                }

                return true;
            }
            catch (Exception failure) when (failure is RedisConnectionException or RedisErrorException)
            {
                // The pod is being replaced, or is still loading its data.
                seen = failure.Message;
                return false;
            }
        }
    }

    /// <summary>Runs <c>up</c>, and kills it as soon as this resource has moved its first slots.</summary>
    public static async Task KillUpWhileSlotsMoveAsync(
        this CliProject project, string resource, params string[] options)
    {
        await using var run = project.Start("up", ["--yes", .. options]);
        await new LiveCluster(project).WaitUntilSlotsMoveAsync(run, resource);
        await run.KillAsync();
    }

    /// <summary>Waits until a resource has moved its first slots. The update must have only just started.</summary>
    public static async Task WaitUntilSlotsMoveAsync(this LiveCluster cluster, CliRun run, string resource)
    {
        var witness = (await cluster.AddressesAsync()).Values.First();
        var before = await ReadSharesAsync();
        await run.WaitForAsync($"{resource} updating", CliProject.Limit);

        // The move is short, so this loop doesn't pause.
        using var deadline = new CancellationTokenSource(Poll.Healing);
        while (!run.HasExited && before.SetEquals(await ReadSharesAsync()))
            deadline.Token.ThrowIfCancellationRequested();
        Assert.False(run.HasExited, run.Text);

        async Task<HashSet<int>> ReadSharesAsync() =>
            [.. (await cluster.AskAsync(witness, "CLUSTER", "NODES")).Split('\n').Select(CountSlots)];
    }

    private static bool IsEven(string nodes, int shards, int members)
    {
        var lines = nodes.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var allAreKnown = lines.Length == members && !nodes.Contains(",fail", StringComparison.Ordinal);
        var allCanFailOver = !nodes.Contains(",nofailover", StringComparison.Ordinal);

        var slots = lines.Select(CountSlots).Where(count => count > 0).ToList();
        var slotsAreEven = slots.Count == shards && slots.Sum() == SlotCount && slots.Max() - slots.Min() <= 1;

        // The fourth word of a line is the master of a replica.
        var replicasByMaster = lines.Select(line => line.Split(' ')[3]).Where(id => id != "-").CountBy(id => id);
        var replicasAreEven = members == shards
            || replicasByMaster.Count(master => master.Value == (members / shards) - 1) == shards;

        return allAreKnown && allCanFailOver && slotsAreEven && replicasAreEven;
    }

    /// <summary>The slots in a line of CLUSTER NODES. Words in brackets are slots that are being moved.</summary>
    private static int CountSlots(string line)
    {
        var ranges = line.Split(' ').Skip(8).Where(word => !word.StartsWith('['));
        return ranges.Select(range => range.Trim().Split('-'))
            .Sum(ends => int.Parse(ends[^1]) - int.Parse(ends[0]) + 1);
    }
}
