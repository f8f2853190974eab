using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Rebalancing;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Copies functions to masters that lack them, before they get slots (hazard 13).</summary>
internal static class FunctionCopier
{
    public static async Task RunAsync(MoveContext context, IEnumerable<FunctionCopy> copies)
    {
        foreach (var copy in copies)
        {
            context.Tally.Touch();
            await context.Nodes.CopyFunctionsAsync(copy.From, copy.To, context.Abort);
            context.Options.Report?.Invoke($"{copy.To.Name} got the functions of {copy.From.Name}");
        }
    }
}
