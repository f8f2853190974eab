namespace Pulumi.Kubernetes;

/// <summary>The base of all Kubernetes kinds. As in the official package, only this assembly can derive from it.
/// </summary>
public abstract class KubernetesResource : CustomResource
{
    internal KubernetesResource(string type, string name, ResourceArgs? args, CustomResourceOptions? options)
        : base(type, name, args, options)
    {
    }
}
