using Pulumi;
using RedisInfra.Components;

// Eight Redis servers that clients see as one. Build the image from infra/images/twemproxy in RedisInfra's repository.
return await Deployment.RunAsync(() =>
{
    var cache = new TwemproxyPool("cache", new TwemproxyPoolArgs
    {
        Pools = [new TwemproxyServerPoolArgs { Name = "pages", Shards = 8 }],
        Proxy = new TwemproxyProxyArgs { Replicas = 3, Image = new Config().Require("proxyImage") },
    });
    return new Dictionary<string, object?> { ["endpoints"] = cache.Endpoints };
});
