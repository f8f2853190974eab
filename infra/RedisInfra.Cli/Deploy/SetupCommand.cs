using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using Spectre.Console;

namespace RedisInfra.Cli.Deploy;

/// <summary><c>eval "$(./redisinfra setup)"</c>: lets a shell run plain <c>pulumi</c> as ./redisinfra does.</summary>
internal static class SetupCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var yes = new Option<bool>("--yes", "-y") { Description = "Create the lab if no cluster is configured." };
        var command = new Command("setup", "Print the variables for plain pulumi: eval \"$(redisinfra setup)\".")
        {
            yes,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var cli = await PulumiCli.OpenAsync(new Project(ProjectFolder.Read(parsed)), cancellationToken);
            Console.Error.WriteLine($"Using {PulumiSdk.Current.Description}, with {cli.Path}.");
            var variables = new Dictionary<string, string>(cli.Variables);
            var machine = new LocalMachine(console);
            // Without --yes, behave like a preview: use a running lab, but don't start a lab.
            var request = new ClusterRequest(
                parsed.GetValue(yes) ? "up" : "preview", null, null, parsed.GetValue(yes), MayAsk: false,
                Console.Error.WriteLine);
            var chooser = new ClusterChooser(machine);
            if (!machine.HasKubeconfig && await chooser.EnsureAsync(request, cancellationToken) is not null)
                variables["KUBECONFIG"] = machine.LabKubeconfig;
            foreach (var (name, value) in variables)
                Console.WriteLine($"export {name}={Programs.Quoted(value)}");
            return ExitCodes.Done;
        });
        return command;
    }
}
