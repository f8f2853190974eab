using System.CommandLine;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Admin.Servers;
using RedisInfra.Bench.Cluster;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Bench.Commands;

/// <summary>Carries out a <see cref="ClusterStep"/>, with the classes that the provider calls.</summary>
internal static class ClusterStepCommand
{
    private const string Name = "bench";

    public static Command Create()
    {
        var action = new Argument<ClusterAction>("action");
        var shards = new Option<string[]>("--shard");
        var leaving = new Option<string[]>("--leaving");
        var weights = new Option<int[]>("--weight");
        var command = new Command("step") { action, shards, leaving, weights };
        command.Hidden = true;
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var staying = parsed.GetValue(shards) ?? [];
            var desired = DesiredCluster.Create(Name, MembersOf(staying, firstShard: 0));
            var request = new RebalanceRequest(
                parsed.GetValue(weights) is { Length: > 0 } shares ? desired.WithWeights(shares) : desired)
            {
                Leaving = [.. MembersOf(parsed.GetValue(leaving) ?? [], firstShard: staying.Length)],
            };
            await using var nodes = new ClusterConnections(new DirectConnector(), new ClusterAccess());
            await RunAsync(parsed.GetValue(action), nodes, request, cancellationToken);
            return ExitCodes.Done;
        });
        return command;
    }

    private static Task RunAsync(
        ClusterAction action, ClusterConnections nodes, RebalanceRequest request, CancellationToken cancellationToken)
    {
        var moves = new MoveOptions { Report = Console.WriteLine };
        return action switch
        {
            ClusterAction.Form => new ClusterFormer(nodes, request.Desired).FormAsync(cancellationToken),
            ClusterAction.Rebalance => new Rebalancer(nodes, request, moves).RunAsync(cancellationToken),
            ClusterAction.Drain =>
                new ClusterDrainer(nodes, RemovalOf(request), new() { Moves = moves }).RunAsync(cancellationToken),
            ClusterAction.Verify => new ClusterCheck(nodes, request.Desired).VerifyAsync(cancellationToken),
            _ => throw new ArgumentOutOfRangeException(nameof(action)),
        };
    }

    private static RemovalRequest RemovalOf(RebalanceRequest request) =>
        RemovalRequest.Create(Name, request.Members, request.Leaving.Select(member => member.Name).ToHashSet());

    /// <param name="shards">For each shard, the addresses of its members, with commas between them.</param>
    private static IEnumerable<Member> MembersOf(string[] shards, int firstShard) =>
        shards.SelectMany((addresses, shard) => addresses.Split(',').Select(
            (address, index) => ServerAddress.TryParse(address, out var server)
                ? new Member(address, firstShard + shard, index, server.Host, server.Port)
                : throw new FormatException($"{address} isn't host:port")));
}
