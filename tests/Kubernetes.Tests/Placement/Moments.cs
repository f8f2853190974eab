namespace Kubernetes.Tests.Placement;

/// <summary>Finds the moment of a running command at which a node has to die.</summary>
internal static class Moments
{
    private const string Provider = "pulumi-resource-redisinfra";

    /// <summary>Waits for a moment that may only last some milliseconds. Fails if the command ends first.</summary>
    public static async Task WaitForMomentAsync(this CliRun run, string moment, Func<Task<bool>> hasCome)
    {
        using var deadline = new CancellationTokenSource(Poll.Healing);
        while (!await hasCome())
        {
            if (run.HasExited || deadline.IsCancellationRequested)
                Assert.Fail($"the moment was never seen: {moment}\n{run.Text}");
            await Task.Delay(TimeSpan.FromMilliseconds(20));
        }

        Timeline.Print(moment);
    }

    /// <summary>
    /// Powers a node off at a moment of an update. That takes about a second, in which the provider is suspended, so
    /// that the moment can't pass.
    /// </summary>
    public static async Task PowerOffAtAsync(
        this CliRun run, NodeScenario scenario, string node, string moment, Func<Task<bool>> hasCome)
    {
        var isOff = false;
        while (!isOff)
        {
            await run.WaitForMomentAsync(moment, hasCome);
            var resume = await run.SuspendAsync(Provider);
            try
            {
                isOff = await hasCome();
                if (isOff)
                    await scenario.PowerOffAsync(node);
            }
            finally
            {
                await resume();
            }
        }
    }

    /// <summary>Waits for a command that may either get over the fault, or stop.</summary>
    public static async Task<CliResult> EndAfterFaultAsync(this CliRun run)
    {
        var result = await run.EndAsync(Poll.Healing);
        Timeline.Print($"the command has ended with the exit code {result.Exit}:\n{result.Output}");
        return result;
    }
}
