using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>The scope of a topology with Redis.</summary>
internal abstract class TopologyScope(ComponentTarget target) : RedisScope(target)
{
    public abstract override RedisTopologyArgs Args { get; }

    public override IReadOnlyList<string> Aliases => Args.ServiceAliases;

    public override Output<Predecessor>? Predecessor
    {
        get
        {
            if (Args.Takeover is not { Deployment: { } name } source)
                return null;
            return Output.Tuple(source.Namespace?.ToOutput() ?? Namespace, name.ToOutput())
                .Apply(values => new Predecessor(values.Item1, values.Item2));
        }
    }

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
