namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>A theory that needs <see cref="Promtool"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class PromtoolTheoryAttribute : TheoryAttribute
{
    public PromtoolTheoryAttribute() => Skip = Promtool.SkipReason;
}
