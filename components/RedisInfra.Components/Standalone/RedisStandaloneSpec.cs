namespace RedisInfra.Components;

/// <summary>The validated plain arguments, and the names of the objects.</summary>
internal sealed record RedisStandaloneSpec(
    string Name, RedisStandaloneWorkload Workload, DataStorage Storage, RedisPersistence Persistence)
{
    public string ServiceName => Name;

    /// <summary>The name of the headless Service, which only exists with a StatefulSet.</summary>
    public string NodesName => $"{Name}-nodes";

    public string AuthSecretName => $"{Name}-auth";

    public string PvcName => $"{Name}-data";

    /// <summary>
    /// The folder on the volume, with the name of the StatefulSet's pod or of the Deployment. When the kind of workload
    /// changes, the new pod starts before the old one is deleted, and two servers in the same folder would destroy the
    /// data.
    /// </summary>
    public string Folder => Workload == RedisStandaloneWorkload.StatefulSet ? $"{Name}-0" : Name;

    /// <summary>
    /// The selector of the pod. It must not match the pod of the other kind of workload, and must never change.
    /// </summary>
    public Dictionary<string, string> Selector
    {
        get
        {
            var labels = Labels.Selector(Name);
            labels[Labels.Workload] = Workload.ToString();
            return labels;
        }
    }

    /// <summary>
    /// The selector of Services for clients. It names the pod of a StatefulSet, so that a second pod, which somebody
    /// has added with kubectl, gets no clients.
    /// </summary>
    public Dictionary<string, string> ServerSelector
    {
        get
        {
            var labels = Selector;
            if (Workload == RedisStandaloneWorkload.StatefulSet)
                labels["statefulset.kubernetes.io/pod-name"] = Folder;
            return labels;
        }
    }

    /// <summary>The labels of the pod and of its workload.</summary>
    public Dictionary<string, string> PodLabels
    {
        get
        {
            var labels = Labels.Create(Name, Labels.NodeComponent);
            labels[Labels.Workload] = Workload.ToString();
            return labels;
        }
    }

    public static RedisStandaloneSpec From(string name, RedisStandaloneArgs args) =>
        new(name, args.Workload, args.Storage, args.Persistence);
}
