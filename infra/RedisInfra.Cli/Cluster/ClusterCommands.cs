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
    /// <param name="variable">Reads an environment variable: the password may be in one.</param>
    public static Command Create(IAnsiConsole console, Func<string, string?> variable)
    {
        var cluster = new Command("cluster", "Create, plan, rebalance, drain, check and repair any Redis Cluster, with "
            + "or without Kubernetes, without losing a key.");
        cluster.Add(CreateCommand.Create(console, variable));
        cluster.Add(PlanCommand.Create(console, variable));
        cluster.Add(RebalanceCommand.Create(console, variable));
        cluster.Add(DrainCommand.Create(console, variable));
        cluster.Add(CheckCommand.Create(console, variable));
        cluster.Add(RepairCommand.Create(console, variable));
        return cluster;
    }
}
