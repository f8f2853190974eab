using Pulumi.Experimental.Provider;
using Pulumi.Rpc;
using RedisInfra.StandIns.Plugins.Dotnet;
using RedisInfra.StandIns.Plugins.Kubernetes;
using RedisInfra.StandIns.Plugins.Random;

var time = TimeProvider.System;
switch (args)
{
    case ["kubernetes", _, ..]:
        await Provider.Serve(
            args, PluginVersions.Kubernetes,
            engine => new KubernetesProvider(engine, new KubeClusters(time), Environment.GetEnvironmentVariable, time),
            CancellationToken.None);
        return 0;
    case ["random", _, ..]:
        await Provider.Serve(args, PluginVersions.Random, _ => new RandomProvider(), CancellationToken.None);
        return 0;
    case ["dotnet", _, ..]:
        await RpcServer.RunPluginAsync(new LanguageHost(RpcServer.EngineIn(args)).AnswerAsync, CancellationToken.None);
        return 0;
    default:
        await Console.Error.WriteLineAsync(
            "These are plugins, which the Pulumi CLI starts: pulumi-stand-ins kubernetes|random|dotnet ENGINE_ADDRESS");
        return 2;
}
