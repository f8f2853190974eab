namespace Redis.Tests.Harness;

/// <summary>A test with Redis 8 and Valkey 9; skipped, with the reason, where they aren't.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class PinnedServersTheoryAttribute : TheoryAttribute
{
    /// <param name="version">A version that only exists where micromamba does; null for the others.</param>
    public PinnedServersTheoryAttribute(string? version = null) => Skip = TestServers.WhyNot(version);
}
