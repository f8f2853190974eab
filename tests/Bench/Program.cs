using System.CommandLine;
using RedisInfra.Bench.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

return await Invocation.RunAsync(
    console => new RootCommand { ProjectFolder.Option, BenchCommand.Create(console), ClusterStepCommand.Create() },
    args,
    failure => failure is StoppedException || failure.IsRequestFailure());
