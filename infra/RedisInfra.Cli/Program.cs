using System.Runtime;
using RedisInfra.Cli;
using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;

// The runtime notes which code a command has needed, and compiles that on another core when it runs again. That saves a
// sixth of a short move. Without the folder, it does neither.
if (args is ["cluster", "rebalance" or "drain", ..])
{
    ProfileOptimization.SetProfileRoot(UserCache.Folder);
    ProfileOptimization.StartProfile($"{args[1]}.jit-profile");
}

return await Invocation.RunAsync(Root.Create, args, exception => exception is DiagnosticException);
