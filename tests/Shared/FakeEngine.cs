using Pulumi.Experimental;

namespace RedisInfra.Tests;

/// <summary>Keeps what it is told.</summary>
internal sealed class FakeEngine : IEngine
{
    public List<LogRequest> Lines { get; } = [];

    /// <summary>The warnings that something couldn't be checked.</summary>
    public IEnumerable<string> Unchecked =>
        from line in Lines
        where line.Severity == LogSeverity.Warning && line.Message.StartsWith("RI4690 ", StringComparison.Ordinal)
        select line.Message;

    public Task LogAsync(LogRequest message)
    {
        lock (Lines)
            Lines.Add(message);
        return Task.CompletedTask;
    }

    public Task RequirePulumiVersionAsync(string pulumiVersionRange) => Task.CompletedTask;
}
