using RedisInfra.Components;
using RedisInfra.Provider;
using RedisInfra.Provider.Shared;

using var stop = new CancellationTokenSource();
// A killed engine leaves its providers running, so this provider watches the engine and stops itself at a consistent
// point.
await using var watch = EngineWatcher.Start(args, stop, TimeProvider.System);
var environment = ProviderEnvironment.System(stop.Token);
await Pulumi.Experimental.Provider.Provider.Serve(
    args, PackageRelease.Version, engine => new RedisInfraProvider(engine, environment), stop.Token);
