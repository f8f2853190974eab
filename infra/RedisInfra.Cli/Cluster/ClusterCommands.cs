using System.CommandLine;
using RedisInfra.Cli.Cluster.Checking;
using RedisInfra.Cli.Cluster.Creating;
using RedisInfra.Cli.Cluster.Moving;
using RedisInfra.Cli.Cluster.Repairing;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster;

/// <summary><c>redisinfra cluster create | plan | rebalance | drain | check | repair</c>.</summary>
internal static class ClusterCommands
{
    public static Command Create(IAnsiConsole console)
    {
        var cluster = new Command("cluster", "Create, plan, rebalance, drain, check and repair any Redis Cluster, with "
            + "or without Kubernetes, without losing a key.");
        cluster.Add(CreateCommand.Create(console));
        cluster.Add(PlanCommand.Create(console));
        cluster.Add(RebalanceCommand.Create(console));
        cluster.Add(DrainCommand.Create(console));
        cluster.Add(CheckCommand.Create(console));
        cluster.Add(RepairCommand.Create(console));
        return cluster;
    }
}
