using Pulumi;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Components;

/// <summary>
/// Checks at the end of an update that every object of a component is as declared, and that nothing else serves its
/// clients.
/// </summary>
internal sealed class HealthCheck(string name, SpecArgs<Declaration> args, CustomResourceOptions options)
    : RedisInfraResource<HealthCheck, SpecArgs<Declaration>>(name, args, options);
