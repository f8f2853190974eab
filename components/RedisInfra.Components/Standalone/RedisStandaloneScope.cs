using Pulumi;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Components;

/// <summary>What all builders of a single server's objects need.</summary>
internal sealed class RedisStandaloneScope(
    RedisStandalone component, RedisStandaloneArgs args, RedisStandaloneSpec spec, ComponentTarget target)
    : RedisScope(component, spec.Name, target)
{
    public override RedisStandaloneArgs Args => args;

    public RedisStandaloneSpec Spec { get; } = spec;

    /// <summary>
    /// The DNS name of the Service, which backups and the exporter use, because the pod of a Deployment has no DNS
    /// name. With a certificate from the user's Secret, this is the full name, because the preflight only checks that
    /// name. All other certificates also have the name without the domain, which works in every Kubernetes cluster.
    /// </summary>
    public Output<string> Host => Args.Tls?.SecretName is null
        ? Output.Format($"{Spec.ServiceName}.{Namespace}.svc")
        : DomainOf(Spec.ServiceName);

    public TakeoverDestination TakeoverDestination =>
        new(BackupTopology.Standalone, Args, Shards: 1, ReplicasPerShard: 0)
        {
            WriteServiceTypes = [Args.Service.Type],
            WriteRoute = TakeoverSteps.RouteOf(this, Spec.ServiceName, Spec.ServerSelector),
        };

    public BackupSource BackupSource => BackupSource.Create(
        this, BackupTopology.Standalone, Args, Host.Apply(IEnumerable<ShardHost> (host) => [new(Name, host)])) with
    {
        Pvcs = Labels.Text([Name], "volume"),
    };
}
