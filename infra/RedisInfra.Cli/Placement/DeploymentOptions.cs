using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary>The argument with which a command chooses the deployment that it changes.</summary>
internal sealed class DeploymentOptions(IAnsiConsole console)
{
    public Argument<string> Name { get; } = new("name") { Description = "The deployment." };

    /// <summary>Connects to the chosen deployment, runs the work, and returns the exit code.</summary>
    /// <param name="work">Returns whether it has succeeded.</param>
    public async Task<int> RunAsync(
        ParseResult parsed, Func<LiveDeployment, Task<bool>> work, CancellationToken cancellationToken)
    {
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var deployed = records.Find(parsed.GetRequiredValue(Name));
        await Target.ShowAsync(console, [deployed.Location], cancellationToken);
        try
        {
            await using var deployment = await LiveDeployment.OpenAsync(deployed, cancellationToken);
            return await work(deployment) ? ExitCodes.Done : ExitCodes.Failed;
        }
        catch (Exception failed) when (failed is KubeException or TimeoutException or RedisConnectionException
            or RedisErrorException)
        {
            throw new IOException($"{failed.Message.TrimEnd('.')}. See redisinfra status for the roles.", failed);
        }
    }
}
