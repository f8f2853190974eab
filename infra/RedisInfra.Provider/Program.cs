using RedisInfra.Provider;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

using var stop = new CancellationTokenSource();
// A killed engine leaves its providers running, so this provider watches the engine and stops itself at a consistent
// point.
await using var watch = EngineWatch.Start(args, stop, TimeProvider.System);
var environment = ProviderEnvironment.System(stop.Token) with { BackgroundTasks = [] };
await Pulumi.Experimental.Provider.Provider.Serve(
    args, ProviderRelease.Version, engine => new RedisInfraProvider(engine, environment), stop.Token);

await stop.CancelAsync();
try
{
    await Task.WhenAll(environment.BackgroundTasks);
}
catch (Exception exception) when (exception is OperationCanceledException or DiagnosticException)
{
    // The tasks end by cancellation, and the update has met and reported any refusal itself.
}
