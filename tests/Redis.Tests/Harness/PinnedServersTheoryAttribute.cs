namespace Redis.Tests.Harness;

/// <summary>A test that runs pinned versions of <see cref="TestServers"/>. Without them, it is skipped.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class PinnedServersTheoryAttribute : TheoryAttribute
{
    public PinnedServersTheoryAttribute()
    {
        if (TestServers.Pinned.FirstOrDefault(version => !TestServers.IsInstalled(version)) is { } missing)
            Skip = $"{missing} isn't installed. With micromamba on the PATH, ./redisinfra test main installs it.";
    }
}
