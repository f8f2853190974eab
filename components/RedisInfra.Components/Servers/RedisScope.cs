using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>The scope of a component with Redis.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Parent">The component.</param>
/// <param name="Namespace">The namespace.</param>
/// <param name="Access">Access to the objects' Kubernetes cluster.</param>
/// <param name="Shared">The arguments that all components with Redis have.</param>
internal abstract record RedisScope(
    string Name, ComponentResource Parent, Output<string> Namespace, KubernetesAccessArgs Access,
    RedisComponentArgs Shared)
    : ComponentScope(Name, Parent, Namespace, Access)
{
    /// <summary>The monitoring of its servers; null if there is none.</summary>
    public MonitoringArgs? Monitoring => Shared.Monitoring;

    public bool HasBackups => Shared.Backups is not null;

    /// <summary>The <see cref="RestoreJob.RoleOf"/> each declared restore.</summary>
    public virtual IReadOnlyList<string> Restores =>
        Shared is RedisServerArgs { Restore: not null } ? [RestoreJob.RoleOf(pool: null)] : [];

    /// <summary>The alerts and panels of its backups; null if there are none.</summary>
    public MonitoringSpec? OfBackups { get; init; }

    /// <summary>The users of its servers.</summary>
    public PodCredentials Credentials { get; init; } = null!;

    public override IReadOnlyList<string> Aliases => Shared.Aliases;

    /// <summary>The options of a Service for clients. Another deployment may take it over.</summary>
    public CustomResourceOptions ForClients(params Resource[] dependsOn)
    {
        var options = Child(dependsOn);
        if (Shared.KeepServices)
            (options.RetainOnDelete, options.IgnoreChanges) = (true, ["metadata", "spec"]);
        return options;
    }

    /// <summary>Connections from an exporter to these ports; null without monitoring.</summary>
    public NetworkPolicyIngressRuleArgs? FromExporter(IEnumerable<int> ports) =>
        Monitoring is null ? null : NetworkPolicies.Pods([Labels.ExporterSelector(ChildName(Exporter.Role))], ports);

    /// <summary>Connections from backups and restores to the servers; null without any.</summary>
    public NetworkPolicyIngressRuleArgs? FromJobs() =>
        (HasBackups ? [BackupLayout.Role, .. Restores] : Restores) is [_, ..] roles
            ? NetworkPolicies.Pods(roles.Select(role => Labels.OfJobs(Name, role)), ServerDefaults.Ports) : null;

    /// <summary>The users of exporters, backups and restores, if there are any.</summary>
    public IEnumerable<SystemUser> OptionalUsers => new[]
    {
        Monitoring is null ? null : SystemUser.Exporter, HasBackups ? SystemUser.Backup : null,
        Restores is [] ? null : SystemUser.Restore,
    }.OfType<SystemUser>();
}
