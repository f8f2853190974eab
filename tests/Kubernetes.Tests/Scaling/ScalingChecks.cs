using System.Text.RegularExpressions;
using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Scaling;

/// <summary>What must hold when a cluster gets or loses members.</summary>
internal static partial class ScalingChecks
{
    private const int SlotCount = 16384;

    /// <summary>Applies a change between three and four shards, which must move what its preview says.</summary>
    public static async Task UpMovesWhatThePreviewSaysAsync(this CliProject project)
    {
        var preview = (await project.RunAsync("preview")).Succeeded();
        var planned = MovedAmount().Match(preview.Output);
        Assert.True(planned.Success, preview.Output);
        (await project.UpAsync()).Succeeded().Says($"{planned.Value} moved");
    }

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

    /// <summary>Kills an update as soon as the master at this address no longer owns so many slots.</summary>
    public static async Task KillWhenSlotsLeaveAsync(
        this LiveCluster cluster, CliRun run, string address, int ownedSlots)
    {
        // The move is short, so this loop doesn't pause.
        using var deadline = new CancellationTokenSource(Poll.Healing);
        while (!run.HasExited && await cluster.CountOwnSlotsAsync(address) == ownedSlots)
            deadline.Token.ThrowIfCancellationRequested();

        Assert.False(run.HasExited, run.Text);
        await run.KillAsync();
    }

    /// <summary>The number of slots that a member owns in its own view.</summary>
    public static async Task<int> CountOwnSlotsAsync(this LiveCluster cluster, string address)
    {
        var lines = (await cluster.AskAsync(address, "CLUSTER", "NODES")).Split('\n');
        return CountSlots(lines.Single(line => line.Contains("myself", StringComparison.Ordinal)));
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

    [GeneratedRegex("4,096 slots with [0-9,]+ keys")]
    private static partial Regex MovedAmount();
}
