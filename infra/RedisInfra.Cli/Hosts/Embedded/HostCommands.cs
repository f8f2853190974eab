using System.CommandLine;
using System.Reflection;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Previews;
using RedisInfra.Embedded.Engine.Commands;
using Spectre.Console;

namespace RedisInfra.Cli.Hosts;

/// <summary>up, preview, refresh, destroy, stack, config …: the engine in this process carries them out.</summary>
internal static class HostCommands
{
    public static IEnumerable<Command> Create(IAnsiConsole console)
    {
        var review = new PreviewReview();
        var guard = new ClusterGuard(new ClusterProbe(console));
        var program = new ProgramSource(
            ProjectFolder.Of,
            ProgramLoader.LoadAsync,
            new Dictionary<string, Func<Task<int>>>
            {
                ["redisinfra"] = () => EntryPoint.RunAsync(Assembly.Load("pulumi-resource-redisinfra")),
            })
        {
            BeforeDeploy = (run, token) => guard.EnsureAsync(
                new ClusterRequest(
                    run.Operation, run.Config.GetValueOrDefault("kubernetes:kubeconfig"),
                    run.Config.GetValueOrDefault("kubernetes:context"), run.Yes, run.IsTerminal, run.Tell)
                {
                    ForgetsUnreachable =
                        Environment.GetEnvironmentVariable("PULUMI_K8S_DELETE_UNREACHABLE") is "true" or "1",
                },
                token),
            Review = review.Of,
        };
        var commands = EngineCommands.Create(program);
        foreach (var command in commands.Where(command => command.Name is "up" or "preview" or "destroy"))
            review.AddTo(command);
        return commands;
    }
}
