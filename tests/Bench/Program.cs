using System.CommandLine;
using RedisInfra.Bench.Commands;
using RedisInfra.Cli.Common;

return await Invocation.RunAsync(
    console => new RootCommand { ProjectFolder.Option, BenchCommand.Create(console) }, args);
