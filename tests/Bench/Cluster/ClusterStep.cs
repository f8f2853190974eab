using System.Diagnostics;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Bench.Cluster;

/// <summary>
/// One change of a cluster on this machine, which <see cref="Commands.ClusterStepCommand"/> makes in a process of its
/// own. A benchmark can then measure that process, and a test can kill it.
/// </summary>
/// <param name="Shards">The members of each shard that stays.</param>
public sealed record ClusterStep(ClusterAction Action, IEnumerable<IEnumerable<Member>> Shards)
{
    /// <summary>The members of each shard that gives up all its slots.</summary>
    public IEnumerable<IEnumerable<Member>> Leaving { get; init; } = [];

    /// <summary>The weight of each shard that stays; none for equal shares.</summary>
    public IEnumerable<int> Weights { get; init; } = [];

    /// <summary>The arguments of the program.</summary>
    public IEnumerable<string> Arguments =>
    [
        "step", $"{Action}",
        .. Shards.SelectMany(shard => Option("--shard", shard)),
        .. Leaving.SelectMany(shard => Option("--leaving", shard)),
        .. Weights.Select(weight => $"--weight={weight}"),
    ];

    /// <summary>Groups members by their shards.</summary>
    public static IEnumerable<IEnumerable<Member>> ShardsOf(IEnumerable<Member> members) =>
        members.GroupBy(member => member.Shard);

    /// <summary>The process, without the script that looks for changed sources.</summary>
    /// <param name="build">The folder with Bench.dll.</param>
    public ProcessStartInfo Command(string build) =>
        new(DotNet.Program, [Path.Combine(build, "Bench.dll"), .. Arguments]);

    private static string[] Option(string name, IEnumerable<Member> shard) =>
        [name, string.Join(',', shard.Select(member => member.Endpoint))];
}

/// <summary>The parts of an update that change or check a cluster.</summary>
public enum ClusterAction
{
    Form,

    /// <summary>Moves slots. Leaving shards stay in the cluster.</summary>
    Rebalance,

    /// <summary>Moves the slots of leaving shards, and removes their members.</summary>
    Drain,

    Verify,
}
