using System.Collections.Immutable;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Network;

/// <summary>A Service for each pod, whose IP never changes.</summary>
/// <param name="Name">The name of the Secret that has the IP of each pod.</param>
/// <param name="Pods">The names of the pods, which belong to StatefulSets.</param>
/// <param name="Ports">The ports of each Service.</param>
/// <param name="Labels">The labels of the Services and the Secret.</param>
public sealed record StableIpsSpec(
    string Name, ImmutableArray<string> Pods, ImmutableArray<TcpPort> Ports,
    IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>The name of the Service of a pod.</summary>
    public static string ServiceOf(string pod) => $"{pod}-ip";

    /// <summary>On AWS, members only reach the Service if its selector has the label of their egress rule.</summary>
    public static Dictionary<string, string> SelectorOf(string pod) => new()
    {
        [StatefulSetPods.NameLabel] = pod,
        [CommonLabels.ManagedBy] = CommonLabels.Manager,
    };
}
