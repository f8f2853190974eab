namespace Lab.Tests.Harness;

/// <summary>A test against the lab's Kubernetes; skipped, with the reason, only where no lab is possible.</summary>
[AttributeUsage(AttributeTargets.Method)]
public class LabFactAttribute : FactAttribute
{
    public LabFactAttribute()
    {
        Skip = LabObstacle.Reason;
        Timeout = Lab.TestTimeoutMs;
    }
}
