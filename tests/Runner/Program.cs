using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;
using RedisInfra.Runner.Sdk;
using RedisInfra.Runner.Testing;

return await Invocation.RunAsync(
    console => new RootCommand
    {
        ProjectFolder.Option, LabCommands.Create(console), TestCommand.Create(console), SdkChooser.CreateCommand(),
    },
    args);
