using System.CommandLine;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Creating;

/// <summary><c>redisinfra cluster create</c>.</summary>
internal static class CreateCommand
{
    private const int MaxReplicas = 5;

    public static Command Create(IAnsiConsole console)
    {
        var target = new TargetOptions(clusterExists: false);
        var replicas = NumberOption.Create("--replicas", "Replicas of each master. Default: 0.", 0, MaxReplicas);
        var command = new Command("create", "Create a cluster of empty servers. Members of a shard are placed on "
            + "different hosts where possible. Servers that have keys or belong to another cluster are refused.")
        {
            replicas.Option, CommonOptions.DryRun, CommonOptions.Yes, CommonOptions.Json,
        };
        target.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
        {
            var findings = new Findings();
            var cluster = target.Read(parsed, findings);
            var count = replicas.ReadWhole(parsed, findings) ?? 0;
            var desired = findings.Any ? null : CreateLayout.Create(cluster.Nodes, count, findings);
            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, timeout: null,
                (output, token) => FormAsync(cluster, desired!, output, token), cancellationToken);
        });
        return command;
    }

    private static async Task<int> FormAsync(
        ClusterTarget target, DesiredCluster desired, CommandOutput output, CancellationToken cancellationToken)
    {
        await using var nodes = new ClusterConnections(new DirectConnector(), target.Access);
        await RequireAllAsync(nodes, desired, cancellationToken);
        var options = new FormerOptions
        {
            Timeout = target.Timeout ?? new FormerOptions().Timeout,
            Report = output.Report,
        };
        var former = new ClusterFormer(nodes, desired, options);
        var plan = await former.PlanAsync(cancellationToken);
        if (plan is FormationResult.Refused refused)
            throw new DiagnosticException(refused.Diagnostics);

        var isNew = plan is FormationResult.Steps { IsResumed: false };
        if (isNew)
            Show(output, desired);
        else
            output.Report(FormationFormatter.Plan(plan, desired));

        if (output.IsDryRun)
        {
            output.Write(Document(desired, "dry-run"));
            return ExitCodes.Done;
        }

        if (isNew)
            await output.RequireYesAsync("Create this cluster?", cancellationToken);

        var outcome = await former.FormAsync(cancellationToken);
        output.Report($"the cluster is ready after {Amounts.Time(outcome.Elapsed)}: all members agree");
        output.Write(Document(desired, outcome.IsAdopted ? "stood" : "formed"));
        return ExitCodes.Done;
    }

    /// <summary>
    /// Refuses unreachable servers: a mistyped address is more likely than a server that is still starting.
    /// </summary>
    private static async Task RequireAllAsync(
        ClusterConnections nodes, DesiredCluster desired, CancellationToken cancellationToken)
    {
        var observed = await nodes.ObserveAsync(desired, cancellationToken);
        var unreachable = observed.Unreachable.Where(view => view.Reason == UnreachableReason.Unreachable).ToList();
        if (unreachable.Count > 0)
        {
            throw new DiagnosticException([.. unreachable.Select(view => CommandLineErrors.MemberUnreachable.At(
                $"member {view.Member.Name}", $"The member is unreachable ({view.Detail}).",
                remedy: "Start the member, or correct its address."))]);
        }
    }

    private static void Show(CommandOutput output, DesiredCluster desired)
    {
        if (output.IsJson)
            return;

        var layout = SlotLayout.Even(desired.Shards.Length);
        var table = new Table().Border(TableBorder.Rounded).AddColumns("shard", "slots", "master", "replicas");
        foreach (var shard in desired.Shards)
        {
            table.AddRow($"{shard.Index}", $"{layout[shard.Index]}", Markup.Escape(shard.Members[0].Name),
                Markup.Escape(string.Join(", ", shard.Members.Skip(1).Select(member => member.Name))));
        }

        output.Console.Write(table);
        var colocated = desired.Shards.Where(shard =>
            shard.Members.Select(member => member.Host).Distinct().Count() < shard.Members.Length).ToList();
        if (colocated.Count > 0)
        {
            output.Report(
                $"{colocated.Count} of {desired.Shards.Length} shards have members that share a host, "
                + "and fail with it");
        }
    }

    private static object Document(DesiredCluster desired, string result)
    {
        var layout = SlotLayout.Even(desired.Shards.Length);
        return new
        {
            Result = result,
            Shards = desired.Shards.Select(shard => new
            {
                Slots = $"{layout[shard.Index]}",
                Master = shard.Members[0].Name,
                Replicas = shard.Members.Skip(1).Select(member => member.Name),
            }),
        };
    }
}
