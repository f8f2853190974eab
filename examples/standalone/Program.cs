using Pulumi;
using RedisInfra.Components;

// One server that writes each change to its volume before it answers.
return await Deployment.RunAsync(() =>
{
    var queue = new RedisStandalone("queue", new RedisStandaloneArgs
    {
        Storage = new DataStorage.Claims { Size = "5Gi" },
        Persistence = RedisPersistence.Both(AofSync.Always),
        // The application logs in with the Secret queue-binding-app, and can't run FLUSHALL or CONFIG.
        Users = [new RedisUserArgs { Name = "app" }],
    });
    return new Dictionary<string, object?> { ["endpoint"] = queue.Endpoint };
});
