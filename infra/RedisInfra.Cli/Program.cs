using System.Runtime;
using RedisInfra.Cli;
using RedisInfra.Cli.Common;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;

// The .NET runtime records which code a command has needed, and on the next run compiles that code on another core.
// That saves a sixth of the time of a short move. If the cache folder doesn't exist, nothing is recorded or
// precompiled.
if (args is ["cluster", "rebalance" or "drain", ..])
{
    ProfileOptimization.SetProfileRoot(UserCache.Folder);
    ProfileOptimization.StartProfile($"{args[1]}.jit-profile");
}

return await Invocation.RunAsync(Root.Create, args, failure => failure is KubeException or RedisConnectionException);
