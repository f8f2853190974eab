using Pulumi;

namespace RedisInfra.Components;

/// <summary>The annotations for internal load balancers, from the documentation of each controller.</summary>
internal static class LoadBalancerBuilder
{
    private const string Aws = "service.beta.kubernetes.io/aws-load-balancer-";

    /// <summary>
    /// The annotations of the Service; null if there are none. The annotations for an internal load balancer override
    /// the caller's annotations, so that the load balancer can't become public.
    /// </summary>
    public static InputMap<string>? Annotations(RedisServiceArgs args)
    {
        var ours = Internal(args.InternalLoadBalancer);
        if (ours.Count == 0)
            return args.DeclaredAnnotations;
        return args.DeclaredAnnotations is { } theirs
            ? InputMap<string>.Merge(theirs, Inputs.Map(ours))
            : Inputs.Map(ours);
    }

    /// <summary>The annotations that make the load balancer internal.</summary>
    public static IReadOnlyDictionary<string, string> Internal(RedisInternalLoadBalancer controller) =>
        controller switch
        {
            RedisInternalLoadBalancer.None => new Dictionary<string, string>(),
            // "external" means external to the cloud provider of Kubernetes, which then ignores the Service.
            RedisInternalLoadBalancer.AwsController => new Dictionary<string, string>
            {
                [Aws + "type"] = "external",
                [Aws + "nlb-target-type"] = "instance",
                [Aws + "scheme"] = "internal",
            },
            RedisInternalLoadBalancer.AwsCloudProvider => new Dictionary<string, string>
            {
                [Aws + "type"] = "nlb",
                [Aws + "internal"] = "true",
            },
            RedisInternalLoadBalancer.Azure => new Dictionary<string, string>
            {
                ["service.beta.kubernetes.io/azure-load-balancer-internal"] = "true",
            },
            RedisInternalLoadBalancer.Gcp => new Dictionary<string, string>
            {
                ["networking.gke.io/load-balancer-type"] = "Internal",
            },
            RedisInternalLoadBalancer.Alibaba => new Dictionary<string, string>
            {
                ["service.beta.kubernetes.io/alibaba-cloud-loadbalancer-address-type"] = "intranet",
            },
            _ => throw new ArgumentOutOfRangeException(nameof(controller), controller, "bug in RedisInfra"),
        };
}
