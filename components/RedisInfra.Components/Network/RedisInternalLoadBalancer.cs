namespace RedisInfra.Components;

/// <summary>
/// The controller that creates an internal load balancer. Each controller has its own annotations and ignores the
/// annotations of other controllers, so a wrong choice would publish Redis to the Internet.
/// </summary>
public enum RedisInternalLoadBalancer
{
    /// <summary>No annotations: the cloud decides, and most clouds assign a public address.</summary>
    None,

    /// <summary>
    /// A Network Load Balancer of AWS, created by the AWS Load Balancer Controller, which must be installed.
    /// </summary>
    AwsController,

    /// <summary>A Network Load Balancer of AWS, created by the cloud provider of Kubernetes.</summary>
    AwsCloudProvider,

    /// <summary>Azure (AKS).</summary>
    Azure,

    /// <summary>Google Cloud (GKE).</summary>
    Gcp,

    /// <summary>Alibaba Cloud (ACK).</summary>
    Alibaba,
}
