namespace Redis.Tests.Backups;

/// <summary>A test that mounts a file system; skipped for a user who may not.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class MountFactAttribute : FactAttribute
{
    public MountFactAttribute()
    {
        if (!Environment.IsPrivilegedProcess)
            Skip = "only root can mount a file system";
    }
}
