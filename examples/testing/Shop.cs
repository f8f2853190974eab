using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Components;

/// <summary>A component of your own: a cache, and the settings with which an application connects to it.</summary>
public sealed class Shop : ComponentResource
{
    public Shop(string name, Input<string> ns, Input<string>? password = null, ComponentResourceOptions? options = null)
        : base("example:index:Shop", name, options)
    {
        // The Pulumi name differs for each shop, but the Service is called "cache" in each namespace.
        var cache = new RedisCluster(
            $"{name}-cache",
            new() { Name = "cache", Namespace = ns, Password = password },
            new() { Parent = this });

        Settings = new Secret(
            $"{name}-settings",
            new()
            {
                Metadata = new ObjectMetaArgs { Namespace = ns },
                StringData = { ["REDIS_URL"] = cache.Uri },
            },
            new() { Parent = this });
        RegisterOutputs();
    }

    public Secret Settings { get; }
}
