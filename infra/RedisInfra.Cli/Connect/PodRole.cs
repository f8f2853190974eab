using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Connect;

/// <summary>
/// The role that a pod reports. Redirections are resolved with these roles, not with the addresses that members
/// announce.
/// </summary>
/// <param name="Pod">The pod's name.</param>
/// <param name="Role">The answer to ROLE, <see cref="Proxy"/>, or the reason why the role is unknown.</param>
/// <param name="Node">Its own line of CLUSTER NODES; null if it isn't in a Redis Cluster.</param>
internal sealed record PodRole(string Pod, string Role, NodeRecord? Node = null)
{
    public const string Proxy = "proxy";

    /// <summary>
    /// The pod that gets the first command: any proxy, any master with slots, or the only master; null if there is
    /// none.
    /// </summary>
    public static string? First(IReadOnlyList<PodRole> pods)
    {
        var entry = pods.FirstOrDefault(
            pod => pod.Role == Proxy || pod.Node is { IsMaster: true, Slots.IsEmpty: false });
        if (entry is not null)
            return entry.Pod;

        var masters = pods.Where(pod => pod is { Role: "master", Node: null }).ToList();
        return masters is [var only] ? only.Pod : null;
    }

    /// <summary>The only pod that a script blocks; null if there are several, or if any pod is a master.</summary>
    public static string? OnlyBusy(IReadOnlyList<PodRole> pods)
    {
        var busy = pods.Where(pod => BusyScript.IsReportedIn(pod.Role)).ToList();
        var hasMaster = pods.Any(pod => pod.Role == "master");
        return busy is [var only] && !hasMaster ? only.Pod : null;
    }

    /// <summary>Explains why none of the pods gets the commands.</summary>
    public static Diagnostic DescribeNoChoice(string deployment, IReadOnlyList<PodRole> pods)
    {
        // Such a server also refuses a user who selects its pod.
        var isAtMaxClients = pods.Any(pod => pod.Role.Contains("ERR max number of clients", StringComparison.Ordinal));
        return CommandLineErrors.NoSingleMaster.At(
            deployment, $"The pods don't show which one should get the commands ({string.Join("; ", pods)}).",
            remedy: isAtMaxClients ? HealthErrors.TooManyClients.Remedy : null);
    }

    /// <summary>
    /// The master that owns a slot; null if there is none. If two masters claim the slot, the higher config epoch wins.
    /// </summary>
    public static string? Owner(IReadOnlyList<PodRole> pods, int slot) => pods
        .Where(pod => pod.Node is { IsMaster: true } node && node.Slots.Contains(slot))
        .MaxBy(pod => pod.Node!.ConfigEpoch)?.Pod;

    /// <summary>The master that a slot is moving to.</summary>
    public static string? Importer(IReadOnlyList<PodRole> pods, int slot) =>
        pods.FirstOrDefault(pod => pod.IsImporting(slot))?.Pod;

    public override string ToString() => $"{Pod}: {Role}";

    private bool IsImporting(int slot) => Node is { } self
        && self.OpenSlots.Any(open => open.Slot == slot && open.Direction == OpenSlotDirection.Importing);
}
