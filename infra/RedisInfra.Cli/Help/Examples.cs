using System.CommandLine;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Help;

/// <summary>A complete command line, and what a user wants to achieve with it.</summary>
internal sealed record Example(string Purpose, string CommandLine);

/// <summary>The examples in the help. The first example of a command is its most common use.</summary>
internal static class Examples
{
    private static readonly string[] s_shownAtRoot = ["status", "events", "connect", "up"];

    public static IReadOnlyList<Example> All { get; } =
    [
        new("See whether all deployments of a stack are healthy", "redisinfra status --stack prod"),
        new("Keep the status of one deployment on the screen", "redisinfra status orders --watch"),
        new("Check a namespace with only a kubeconfig", "redisinfra status --context prod -n shop"),
        new("Get the findings for a script", "redisinfra status --json"),
        new("Find the largest keys and the busiest shards", "redisinfra top orders"),
        new("Learn what happened last night", "redisinfra events --since 12h"),
        new("See every step of one deployment's agents", "redisinfra events orders --all"),
        new("Open a Redis shell on the deployment \"orders\"", "redisinfra connect orders"),
        new("Send one command", "redisinfra connect orders -- GET order:1"),
        new("Ask one pod", "redisinfra connect orders --pod orders-0-1 -- INFO replication"),
        new("Make a replica the master of its shard", "redisinfra switchover orders orders-1-1"),
        new("Restart all pods of a deployment in a safe order", "redisinfra restart orders"),
        new("Restart one pod", "redisinfra restart orders orders-1-0"),
        new("See what a change would do to data and pods", "redisinfra preview --stack prod"),
        new("Check a pull request", "redisinfra preview --fail-on data-loss --markdown effects.md"),
        new("Save the plan for a review", "redisinfra preview --save-plan plan.json"),
        new("Preview a change, confirm it, and deploy it", "redisinfra up --stack prod"),
        new("Also see each property that changes", "redisinfra up --diff"),
        new("Deploy a reviewed plan from a pipeline", "redisinfra up --yes --plan plan.json"),
        new("Record what was changed without Pulumi", "redisinfra refresh --stack prod"),
        new("See what would be deleted and what is kept, and confirm", "redisinfra destroy --stack dev"),
        new("Refuse if any data would be lost", "redisinfra destroy --stack dev --fail-on data-loss"),
        new("List the backups of a deployment", "redisinfra backup list orders"),
        new("Take a backup now", "redisinfra backup run orders"),
        new("Test whether the newest backup can be restored", "redisinfra backup verify orders"),
        new("Copy the newest backup into a local folder", "redisinfra backup download orders --to copies"),
        new("Let a held backup expire", "redisinfra backup release orders --backup 20261227T120000Z-3f9a1c"),
        new("Give up one backup", "redisinfra backup delete orders --backup 20261227T120000Z-3f9a1c"),
        new("Check a copy of the encryption key", "redisinfra backup fingerprint key.txt"),
        new("See what can be restored, and restore it", "redisinfra restore orders"),
        new("Undo a flush", "redisinfra restore orders --before-flush"),
        new("Fill one shard from a backup", "redisinfra restore orders --backup latest --shards 2"),
        new("Promote replicas after the machines of their masters were lost", "redisinfra failover orders --lost"),
        new("Move the pods off a node that won't return", "redisinfra replace-node node-b"),
        new("Repair the files of servers that can't start", "redisinfra repair data --stack prod"),
        new("Collect the status, events, logs and objects of a deployment", "redisinfra report orders -n shop"),
        new("Write a project that takes over a running Redis",
            "redisinfra inspect --service redis-master --namespace shop --out orders"),
        new("Go back to the old servers", "redisinfra takeover rollback orders"),
        new("Print the script for bash, to load it from .bashrc", "redisinfra completion bash"),
        new("Print the variables for the project in another folder", "redisinfra setup --cwd infra"),
    ];

    /// <summary>The examples of a command and its subcommands; for the root, a selection.</summary>
    public static IEnumerable<Example> For(Command command) => command is RootCommand
        ? s_shownAtRoot.Select(name => BeginningWith($"redisinfra {name}").First())
        : BeginningWith(UsageErrors.CommandLineOf(command));

    private static IEnumerable<Example> BeginningWith(string words) =>
        All.Where(example => $"{example.CommandLine} ".StartsWith($"{words} ", StringComparison.Ordinal));
}
