using System.Text.Json;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>The inputs of Aliases, which a takeover has, too.</summary>
internal sealed record AliasInputs(KubernetesSettings Kubernetes, AliasRoutes Routes) : IInputs<AliasInputs>
{
    public string Id => $"{Kubernetes.Namespace}/{Kubernetes.Deployment}";

    public static AliasInputs? Read(InputReader reader)
    {
        var (kubernetes, routes) = (KubernetesSettings.Read(reader), reader.Text("routes"));
        return reader.IsComplete
            ? new(kubernetes!, JsonSerializer.Deserialize(routes!, TakeoverJson.Default.AliasRoutes)!) : null;
    }
}
