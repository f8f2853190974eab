using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Agents;

namespace RedisInfra.Components;

/// <summary>The container of a Redis server.</summary>
internal static class ServerContainer
{
    public const string Name = "redis";

    public static ContainerArgs Of(
        Input<string> image, Input<string> pullPolicy, RedisResourcesArgs resources, VolumeMountArgs data) => new()
        {
            Name = Name,
            Image = image,
            ImagePullPolicy = pullPolicy,
            Command = { "redis-server", PodLayout.Config },
            Ports = { ContainerParts.Port("redis", ServerDefaults.Port) },
            Env = { ContainerParts.FromField("POD_NAME", "metadata.name") },
            Resources = ContainerParts.Resources(resources),
            VolumeMounts = PodParts.Mounts(Logins.Mount(), data),
            SecurityContext = ContainerParts.Restricted(),
        };
}
