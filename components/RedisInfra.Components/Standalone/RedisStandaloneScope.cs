using Pulumi;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Components;

/// <summary>What all builders of a single server's objects need.</summary>
internal sealed class RedisStandaloneScope(RedisStandaloneArgs args, ComponentTarget target) : TopologyScope(target)
{
    public override RedisStandaloneArgs Args => args;

    public bool IsStatefulSet => Args.Workload == RedisStandaloneWorkload.StatefulSet;

    /// <summary>The PVC is a separate object, because a Deployment has no templates for PVCs.</summary>
    public string PvcName => ObjectName("data");

    /// <summary>The folder on the volume, with the name of the StatefulSet's pod or of the Deployment.</summary>
    public string Folder => IsStatefulSet ? $"{Name}-0" : Name;

    /// <summary>
    /// The selector of the pod. It must not match the pod of the other kind of workload, and must never change.
    /// </summary>
    public Dictionary<string, string> PodSelector => new(Selector) { [Labels.Workload] = $"{Args.Workload}" };

    /// <summary>
    /// The selector of Services for clients. It names the pod of a StatefulSet, so that a second pod, which somebody
    /// has added with kubectl, gets no clients.
    /// </summary>
    public Dictionary<string, string> ServerSelector =>
        IsStatefulSet ? ServiceBuilder.SelectPod(PodSelector, Folder) : PodSelector;

    /// <summary>
    /// The DNS name of the Service, which backups and the exporter use, because the pod of a Deployment has no DNS
    /// name. With a certificate from the user's Secret, this is the full name, because the preflight only checks that
    /// name. All other certificates also have the name without the domain, which works in every Kubernetes cluster.
    /// </summary>
    public Output<string> Host => Args.Tls?.SecretName is null
        ? Output.Format($"{Name}.{Namespace}.svc")
        : DomainOf(Name);

    public TakeoverDestination TakeoverDestination =>
        new(BackupTopology.Standalone, Args, Shards: 1, ReplicasPerShard: 0)
        {
            WriteServiceTypes = [Args.Service.Type],
            WriteRoute = TakeoverSteps.RouteOf(this, Name, ServerSelector),
        };

    public BackupSource BackupSource => BackupSource.Create(
        this, BackupTopology.Standalone, Args, Host.Apply(IEnumerable<ShardHost> (host) => [new(Name, host)])) with
    {
        Pvcs = Labels.Text([Name], "volume"),
    };
}
