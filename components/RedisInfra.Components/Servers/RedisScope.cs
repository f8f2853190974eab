using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>The scope of a component with Redis servers.</summary>
internal abstract class RedisScope(ComponentTarget target) : ComponentScope(target)
{
    public abstract override RedisComponentArgs Args { get; }

    public override string? AllowDataLoss => (Args as IRedisServer)?.Args.AllowedLosses;

    public bool HasBackups => Args is RedisTopologyArgs { Backups: not null };

    /// <summary>The name of the Secret that lists the members of a cluster or a Sentinel set.</summary>
    public string SetName => ObjectName("set");

    /// <summary>The alerts and panels of the backups; null if no backups are declared.</summary>
    public MonitoringSpec? BackupMonitoring { get; set; }

    /// <summary>The users and the certificate of the servers. They are set before any pod is declared.</summary>
    public PodCredentials Credentials
    {
        get => field ?? throw new InvalidOperationException("bug in RedisInfra: the credentials aren't declared yet");
        set;
    }

    /// <summary>The users of the exporter and of backups, if these are declared, and the user of restores.</summary>
    public IEnumerable<SystemUser> OptionalUsers
    {
        get
        {
            if (Args.Monitoring is not null)
                yield return SystemUser.Exporter;
            if (HasBackups)
                yield return SystemUser.Backup;
            if (Args is RedisTopologyArgs)
                yield return SystemUser.Restore;
        }
    }

    /// <summary>Allows connections from the exporter to these ports; null without monitoring.</summary>
    public NetworkPolicyIngressRuleArgs? FromExporter(IEnumerable<int> ports)
    {
        if (Args.Monitoring is null)
            return null;
        return NetworkPolicies.Pods([Labels.ExporterSelector(ObjectName(Exporter.Role))], ports);
    }

    /// <summary>Allows connections from backups and restores to the servers. A pool does that for its shards.</summary>
    public NetworkPolicyIngressRuleArgs? FromJobs()
    {
        var restored = Args.Servers.Where(server => server.Args.Restore is not null);
        var roles = restored.Select(server => RestoreJob.RoleOf(server.PoolName));
        var jobs = roles.Prepend(BackupLayout.Role).Select(role => Labels.ForJobs(Name, role));
        return IsNested ? null : NetworkPolicies.Pods(jobs, ServerDefaults.Ports);
    }

    /// <summary>The arguments of a drain or a topology that logs in at the servers as the provider's user.</summary>
    public TopologyArgs TopologyArgsFor<TSpec>(Output<TSpec> spec, ServerVolume? data, string? group = null)
        where TSpec : ITopologySpec<TSpec>
    {
        var args = TopologyArgs.Create(spec, this);
        args.Username = SystemUser.Provider.Name;
        args.Password = Credentials.PasswordOf(SystemUser.Provider);
        var target = data is null
            ? Kubernetes
            : VolumeBuilder.Access(this, data.PvcLabels, data.Storage, caSecret: Credentials.CaSecret);
        target.Group ??= Inputs.Optional(group);
        args.Kubernetes = target;
        return args;
    }
}
