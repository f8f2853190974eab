using Pulumi;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Components;

/// <summary>
/// Checks at the end of an update that every object of a component is as declared, and that nothing else serves its
/// clients. It also takes the backups before the component or one of its pools is deleted.
/// </summary>
internal sealed class HealthCheck(string name, HealthCheck.Args args, CustomResourceOptions options)
    : RedisInfraResource<HealthCheck, HealthCheck.Args>(name, args, options)
{
    internal sealed class Args(Input<Declaration> spec) : SpecArgs<Declaration>(spec)
    {
        /// <summary>A list of <see cref="FinalBackup"/>.</summary>
        [Input(FinalBackup.InputName)]
        public InputJson? FinalBackups { get; set; }

        /// <summary>What the component costs and holds. A preview compares it with the last update.</summary>
        [Input(Model.Cost.Footprint.InputName)]
        public InputJson? Footprint { get; set; }

        /// <summary>Set by the provider's check: a list of <see cref="KeptPvc"/>.</summary>
        [Input(KeptPvc.InputName)]
        public InputJson? KeptPvcs { get; }
    }
}
