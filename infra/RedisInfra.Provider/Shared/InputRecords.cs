using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Provider.Shared;

/// <summary>Says which inputs of a resource are records, and of which types.</summary>
internal static class InputRecords
{
    private const string KindInput = "kind";

    private static readonly Dictionary<string, Type> s_specsByKind = new()
    {
        [ClusterSpec.Kind] = typeof(ClusterSpec),
        [DeclaredSet.Kind] = typeof(DeclaredSet),
        [PoolSpec.Kind] = typeof(PoolSpec),
        [ProxyRingSpec.Kind] = typeof(ProxyRingSpec),
        [EnsembleSpec.Kind] = typeof(EnsembleSpec),
        [RestoreSpec.Kind] = typeof(RestoreSpec),
        [RestoreSpec.LockKind] = typeof(RestoreSpec),
        [TakeoverSpec.Kind] = typeof(TakeoverSpec),
    };

    /// <summary>The types by the names of the inputs. A resource only has some of these inputs.</summary>
    public static Dictionary<string, Type> TypesIn(ObjectSchema schema, PropertyBag inputs) => new()
    {
        [SpecJson.InputName] = SpecTypeOf(schema, inputs),
        [Declaration.InputName] = typeof(Declaration),
        [Owner.InputName] = typeof(Dictionary<string, Owner>),
        [FinalBackup.InputName] = typeof(FinalBackup[]),
        [Footprint.InputName] = typeof(Footprint),
        [KeptPvc.InputName] = typeof(KeptPvc[]),
    };

    /// <exception cref="Redis.Diagnostics.DiagnosticException">The kind is unknown.</exception>
    public static Type SpecTypeOf(ObjectSchema schema, PropertyBag inputs)
    {
        if (inputs.Text(KindInput) is { } kind)
        {
            return s_specsByKind.GetValueOrDefault(kind)
                ?? throw InputValues.Invalid(KindInput, $"There is no kind \"{kind}\".");
        }

        if (schema.ArgsType == typeof(Components.Preflight.Args))
            return typeof(PreflightSpec);
        var specArgs = schema.ArgsType.IsGenericType ? schema.ArgsType : schema.ArgsType.BaseType!;
        return specArgs.GenericTypeArguments.Single();
    }
}
