namespace Lab.Tests.Harness;

internal static class BackupLab
{
    /// <summary>A cron schedule that doesn't come while a test runs.</summary>
    public static string InTwelveHours { get; } = $"'0 {(TimeProvider.System.GetUtcNow().Hour + 12) % 24} * * *'";
}
