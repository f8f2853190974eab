using RedisInfra.Provider;
using RedisInfra.Provider.Shared;

var version = typeof(RedisInfraProvider).Assembly.GetName().Version?.ToString(3) ?? "0.0.0";
using var stop = new CancellationTokenSource();
// A killed engine leaves its providers running, so this provider watches the engine and stops itself at a consistent
// point.
await using var watch = EngineWatch.Start(args, stop, TimeProvider.System);
await Pulumi.Experimental.Provider.Provider.Serve(
    args, version, engine => new RedisInfraProvider(engine, ProviderEnvironment.System(stop.Token)), stop.Token);
