using System.Text;
using k8s.Models;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;

namespace RedisInfra.Kubernetes;

/// <summary>Parts of typed models that are read in many places. A missing list is empty here.</summary>
public static class ModelParts
{
    public static IList<V1Container> Containers(this V1Pod pod) => pod.Spec?.Containers ?? [];

    public static IList<V1Volume> Volumes(this V1Pod pod) => pod.Spec?.Volumes ?? [];

    /// <summary>The names of all PVCs among the pod's volumes.</summary>
    public static IEnumerable<string> Pvcs(this V1Pod pod) =>
        pod.Volumes().Select(volume => volume.PersistentVolumeClaim?.ClaimName).OfType<string>();

    public static V1PodCondition? Condition(this V1Pod pod, string type) =>
        pod.Status?.Conditions?.FirstOrDefault(condition => condition.Type == type);

    public static V1JobCondition? Condition(this V1Job job, string type) =>
        job.Status?.Conditions?.FirstOrDefault(condition => condition.Type == type);

    public static bool IsTrue(this V1Pod pod, string condition) => pod.Condition(condition)?.Status == "True";

    public static bool IsTrue(this V1Job job, string condition) => job.Condition(condition)?.Status == "True";

    /// <summary>Whether the pod's containers have ended and won't be started again.</summary>
    public static bool HasEnded(this V1Pod pod) => pod.Status?.Phase is "Succeeded" or "Failed";

    /// <summary>The container that runs the server; null if there is none.</summary>
    public static V1Container? Server(this V1PodSpec? spec)
    {
        var containers = spec?.Containers ?? [];
        var name = ServerContainers.Among(containers.Select(container => container.Name));
        return containers.FirstOrDefault(container => container.Name == name);
    }

    /// <summary>The name of the container that runs the server; "" if no container has the name of a server.</summary>
    public static string ServerContainer(this V1Pod pod) =>
        ServerContainers.Among(pod.Containers().Select(container => container.Name));

    /// <summary>If no container has the name of a server, any container may run the server.</summary>
    public static bool IsServerRunning(this V1Pod pod)
    {
        var server = pod.ServerContainer();
        return (pod.Status?.ContainerStatuses ?? [])
            .Where(status => server == "" || status.Name == server)
            .Any(status => status.State?.Running is not null);
    }

    public static bool IsServerReady(this V1Pod pod) => pod.ServerContainer() != "" && PodDiagnosis.IsReady(pod);

    /// <summary>Whether the pod's name begins like the names that this workload gives to its pods.</summary>
    public static bool IsNamedAfter(this V1Pod pod, string workload) =>
        pod.Name().StartsWith($"{workload}-", StringComparison.Ordinal);

    /// <summary>The declared number of pods. The default of Kubernetes is 1.</summary>
    public static int Size(this V1StatefulSet set) => set.Spec?.Replicas ?? 1;

    /// <summary>The names of the pods that the StatefulSet should have.</summary>
    public static string[] PodNames(this V1StatefulSet set) => StatefulSetPods.Names(set.Name(), set.Size());

    /// <summary>The decoded entries of a Secret.</summary>
    public static Dictionary<string, string> Strings(this V1Secret secret) =>
        secret.Data.OrEmpty().ToDictionary(entry => entry.Key, entry => Encoding.UTF8.GetString(entry.Value ?? []));
}
