using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Kubernetes.Tests.Backups;

public sealed class BackupJobTests
{
    [Theory]
    [InlineData(LogLine.Fail, typeof(DiagnosticException))]
    [InlineData(LogLine.Unreachable, typeof(UnreachableException))]
    [InlineData("copy", typeof(UnreachableException))]
    [InlineData(null, typeof(UnreachableException))]
    public void Failure_LastLineOfTheAgent_DecidesWhetherItIsARefusal(string? decision, Type expected)
    {
        var job = JsonNode.Parse("""{"metadata":{"name":"restore","namespace":"prod"}}""")!.AsObject();
        var lastLine = decision is null ? null : new LogLine(decision, "why");

        var failure = BackupJob.Failure(job, "why", lastLine);

        Assert.IsType(expected, failure);
        Assert.IsType(expected, failure.WithFix("Try again"));
    }
}
