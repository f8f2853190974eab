using Pulumi;
using RedisInfra.Components;

// One server that writes each change to its volume before it answers.
return await Deployment.RunAsync(() =>
{
    var queue = new RedisStandalone("queue", new RedisStandaloneArgs
    {
        Server =
        {
            Storage = new RedisStorage.Claims { Size = "5Gi" },
            Persistence = RedisPersistence.Both(RedisAofSync.Always),
        },
        // The application logs in with the Secret queue-binding-app, and can't run FLUSHALL or CONFIG.
        Users = [new RedisUserArgs { Name = "app" }],
    });
    return new Dictionary<string, object?> { ["endpoint"] = queue.Endpoint };
});
