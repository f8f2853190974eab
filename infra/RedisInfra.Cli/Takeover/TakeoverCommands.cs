using System.CommandLine;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Takeover;

/// <summary><c>redisinfra takeover</c>: the two ways to end a takeover after its switch.</summary>
internal sealed class TakeoverCommands(IAnsiConsole console)
{
    public Argument<string> Name { get; } = new("name") { Description = "The deployment that has `takeover`." };

    public Command Create() => new("takeover", "Finish a takeover after its switch, or go back to the old servers.")
    {
        CommonOptions.Stack, new FinishCommand(console, this).Create(), new RollbackCommand(console, this).Create(),
    };

    /// <exception cref="DiagnosticException">The stack has no such deployment, or it has no takeover.</exception>
    public async Task<(DeployedComponent Deployment, DeployedTakeover Takeover)> FindAsync(
        ParseResult parsed, CancellationToken cancellationToken)
    {
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var deployment = records.Find(parsed.GetRequiredValue(Name));
        var takeover = deployment.FindTakeover()
            ?? throw new DiagnosticException(CommandLineErrors.UnknownName.At(
                deployment.QualifiedName,
                "The deployment has no takeover in the stack's state.",
                remedy: "Name the deployment that has `takeover`, after `redisinfra up` has switched its clients."));
        await Target.ShowAsync(console, [deployment.Location], cancellationToken);
        return (deployment, takeover);
    }
}
