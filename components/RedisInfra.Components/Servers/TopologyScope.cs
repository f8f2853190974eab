using Pulumi;

namespace RedisInfra.Components;

/// <summary>The scope of a topology with Redis.</summary>
internal abstract class TopologyScope(ComponentTarget target) : RedisScope(target)
{
    public abstract override RedisTopologyArgs Args { get; }

    public override IReadOnlyList<string> Aliases => Args.ServiceAliases;

    /// <summary>The options of a Service for clients, which another deployment may take over.</summary>
    public CustomResourceOptions ForClients(params Resource[] dependsOn)
    {
        var options = Child(dependsOn);
        if (Args.KeepServices)
        {
            options.RetainOnDelete = true;
            options.IgnoreChanges = ["metadata", "spec"];
        }

        return options;
    }
}
