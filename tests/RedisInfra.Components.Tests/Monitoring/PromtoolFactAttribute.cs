namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>A test that needs <see cref="Promtool"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class PromtoolFactAttribute : FactAttribute
{
    public PromtoolFactAttribute() => Skip = Promtool.SkipReason;
}
