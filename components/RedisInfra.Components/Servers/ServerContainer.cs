using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>The container of a Redis server.</summary>
internal static class ServerContainer
{
    public const string Name = "redis";

    public static ContainerArgs Create(
        RedisComponentArgs server, ContainerResources resources, ServerVolume data) =>
            new()
            {
                Name = Name,
                Image = server.Image,
                ImagePullPolicy = $"{server.ImagePullPolicy}",
                Command = { server.Engine.Program(), PodLayout.Config },
                Ports = { ContainerBuilder.Port("redis", ServerDefaults.Port) },
                Env = { ContainerBuilder.FromField("POD_NAME", "metadata.name") },
                Resources = ContainerBuilder.Resources(resources),
                VolumeMounts = PodBuilder.Mounts(PodCredentials.Mount(), data.Mount),
                SecurityContext = ContainerBuilder.Restricted(),
            };
}
