using Pulumi;
using RedisInfra.Components;

// Eight Redis servers that clients see as one.
return await Deployment.RunAsync(() =>
{
    var proxy = new TwemproxyProxyArgs { Replicas = 3 };
    // A release of RedisInfra has a default image, so only a clone needs this setting.
    if (new Config().Get("proxyImage") is { } image)
        proxy.Image = image;

    var cache = new TwemproxyPool("cache", new TwemproxyPoolArgs
    {
        Pools = [new TwemproxyServerPoolArgs { Name = "pages", Shards = 8 }],
        Proxy = proxy,
    });
    return new Dictionary<string, object?> { ["endpoints"] = cache.Endpoints };
});
