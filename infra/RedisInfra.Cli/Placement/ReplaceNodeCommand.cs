using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary><c>redisinfra replace-node NODE</c>: starts the pods of a node that is gone for good elsewhere.</summary>
internal sealed class ReplaceNodeCommand(IAnsiConsole console)
{
    private readonly Argument<string> _node = new("node") { Description = "The Kubernetes node." };

    private readonly Option<string[]> _acceptDataLoss = new("--accept-data-loss")
    {
        Description = "Give up the data that only this pod has. Repeat the option for each pod.",
        HelpName = "pod",
    };

    public Command Create()
    {
        var command = new Command("replace-node", "Start the pods of a node that is gone for good on other nodes.")
        {
            _node, Approval.NodeIsOff, _acceptDataLoss, CommonOptions.Yes, CommonOptions.Stack,
        };
        command.SetAction(RunAsync);
        return command;
    }

    /// <summary>The lines that the user reads before the questions.</summary>
    public static IEnumerable<string> DescribePlan(string node, IReadOnlyList<ReplacedPod> steps)
    {
        foreach (var step in steps)
            yield return Describe(step);
        if (steps.Any(step => !step.Pvcs.IsEmpty))
        {
            yield return "The new volumes stay on the nodes that their pods get now. "
                + $"Add a node in place of {node} first. Otherwise, the failure of one more node may stop the "
                + "deployment.";
        }
    }

    /// <exception cref="DiagnosticException">A pod that isn't given up may have the last copy of its data.</exception>
    public static void RequireConsent(IEnumerable<ReplacedPod> steps, string[] givenUp)
    {
        var unaccepted = steps.Where(step => step.MayBeLastCopy).Select(step => step.Pod.Name).Except(givenUp).ToList();
        if (unaccepted.Count > 0)
            throw new DiagnosticException([.. unaccepted.Select(LastCopy)]);
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        await Target.ShowAsync(console, records.Locations, cancellationToken);
        var node = parsed.GetRequiredValue(_node);
        var approval = new Approval(console, parsed);
        List<LiveDeployment> deployments = [];
        try
        {
            foreach (var deployed in records.Deployments)
            {
                if (deployed.Declaration is { IsStopped: true })
                    console.WriteLine($"{deployed.QualifiedName} is left out, because it is declared as stopped.");
                else if (deployed.IsCreated)
                    deployments.Add(await LiveDeployment.OpenAsync(deployed, cancellationToken));
                else
                    console.WriteLine($"{deployed.QualifiedName} is left out, because its first up hasn't finished.");
            }

            var replacers = deployments.Select(deployment => new PodReplacer(console, deployment, node));
            var isDone = await ReplaceAsync(
                [.. replacers], node, approval, parsed.GetValue(_acceptDataLoss) ?? [], cancellationToken);
            return isDone ? ExitCodes.Done : ExitCodes.Failed;
        }
        finally
        {
            foreach (var deployment in deployments)
                await deployment.DisposeAsync();
        }
    }

    private async Task<bool> ReplaceAsync(
        List<PodReplacer> replacers, string node, Approval approval, string[] givenUp,
        CancellationToken cancellationToken)
    {
        var shown = await PlanAsync(replacers, cancellationToken);
        if (shown.Count == 0)
        {
            console.WriteLine($"No pod of the checked deployments is on {node}, or waits for a volume of that node.");
            return true;
        }

        var steps = shown.SelectMany(plan => plan.Pods).ToList();
        foreach (var line in DescribePlan(node, steps))
            console.WriteLine(line);

        RequireConsent(steps, givenUp);
        foreach (var plan in shown)
            await approval.RequireOffAsync(plan.Census, [node], cancellationToken);
        await approval.RequireYesAsync($"node {node}", "Replace these pods?", cancellationToken);

        // The questions may have been open for minutes, in which the node may have returned, or a copy may have failed.
        var plans = await PlanAsync(replacers, cancellationToken);
        if (plans.SelectMany(plan => plan.Pods).Select(Identify).Except(steps.Select(Identify)).Any())
        {
            throw new DiagnosticException(ServerErrors.PlanOutdated.At(
                $"node {node}", remedy: "Nothing was changed. Run the command again."));
        }

        foreach (var plan in plans)
            await approval.RequireOffAsync(plan.Census, [node], cancellationToken);

        foreach (var plan in plans)
            await plan.Replacer.DeleteAsync(plan.Pods, cancellationToken);
        var areReady = await Task.WhenAll(plans.Select(plan => plan.Replacer.WaitAsync(plan.Pods, cancellationToken)));
        return areReady.All(isReady => isReady);
    }

    /// <summary>The plans of the deployments that have pods to replace.</summary>
    private static async Task<List<ReplacementPlan>> PlanAsync(
        List<PodReplacer> replacers, CancellationToken cancellationToken)
    {
        var plans = await Concurrently.SelectAsync(replacers, replacer => replacer.PlanAsync(cancellationToken));
        return [.. plans.Where(plan => plan.Pods.Count > 0)];
    }

    private static Diagnostic LastCopy(string pod) =>
        PlacementErrors.LastCopyOnNode.At(pod, remedy: $"{DestructiveAdvice.AbandonFiles(pod)}.");

    private static (string Pod, string Pvcs, bool MayBeLastCopy) Identify(ReplacedPod step) =>
        (step.Pod.Name, string.Join(' ', step.Pvcs), step.MayBeLastCopy);

    private static string Describe(ReplacedPod step)
    {
        var pvcs = step.Pvcs.IsEmpty ? "" : $" and the PVC {string.Join(" and ", step.Pvcs)}";
        var outcome = step switch
        {
            { MayBeLastCopy: true } => "DATA LOSS: no other server was seen to serve its data.",
            { Copy: { } copy } => $"It starts empty, and copies {copy}.",
            _ => "No data is deleted.",
        };
        return $"Delete the pod {step.Pod.Name}{pvcs}. {outcome}";
    }
}
