using System.CommandLine;
using RedisInfra.Bench.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;

return await Invocation.RunAsync(
    console => new RootCommand { ProjectFolder.Option, BenchCommand.Create(console) }, args,
    exception => exception is DiagnosticException);
