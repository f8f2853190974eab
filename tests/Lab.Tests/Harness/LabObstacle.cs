using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;

namespace Lab.Tests.Harness;

/// <summary>Why this machine can't hold a lab, asked once (infra/lab/check.sh, some 50 ms); null when it can.</summary>
internal static class LabObstacle
{
#pragma warning disable RS0030 // An attribute's constructor asks, and can't await.
    private static readonly Lazy<Diagnostic?> s_asked = new(
        () => Task.Run(() => LabScripts.FindObstacleAsync(CancellationToken.None)).GetAwaiter().GetResult());
#pragma warning restore RS0030

    public static string? Reason => s_asked.Value?.ToString();
}
