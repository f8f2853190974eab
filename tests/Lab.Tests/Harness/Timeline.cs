namespace Lab.Tests.Harness;

/// <summary>The clock of tests with node faults. It is UTC, like the logs of the pods.</summary>
internal static class Timeline
{
    public static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>Prints the progress of a test with the time.</summary>
    public static void Print(string text) => Console.WriteLine($"{Now:HH:mm:ss.f} {text}");
}
