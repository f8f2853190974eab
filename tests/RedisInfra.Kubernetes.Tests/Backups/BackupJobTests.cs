using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Redis.Diagnostics;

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

        var failure = BackupJob.Failure(job, ["why"], lastLine);

        Assert.Contains(decision is null ? "has no result: why" : "has failed: why", failure.Message);
        Assert.IsType(expected, failure);
        Assert.IsType(expected, failure.WithRemedy(SharedErrors.JobFailed, "Try again."));
    }

    [Fact]
    public void Failure_AgentHasExplainedItsRefusal_ReportsOnlyItsFindings()
    {
        var job = JsonNode.Parse("""{"metadata":{"name":"restore","namespace":"prod"}}""")!.AsObject();
        var refusal = SharedErrors.ServersHaveKeys.At("prod/cache");
        var logged = Document.Write(new LogLine(LogLine.Fail, $"{refusal}") { Diagnostics = [refusal] });

        var failure = BackupJob.Failure(job, [], Document.Read<LogLine>(logged).Value);

        Assert.Equal([refusal], failure.Diagnostics);
    }

    [Theory]
    [InlineData(true, "RI7017")]
    [InlineData(false, "RI7017 RI7006")]
    public void PodFailure_TunnelHasBroken_OnlySaysWhyIfTheAgentHasNotClosedIt(bool isClosedByAgent, string codes)
    {
        var job = JsonNode.Parse("""{"metadata":{"name":"download","namespace":"prod"}}""")!.AsObject();
        var lastLine = new LogLine(LogLine.Fail, "why") { Diagnostics = [SharedErrors.FileDamaged.At("one")] };
        var tunnelFailure = isClosedByAgent ? new EndOfStreamException() : new IOException("the disk is full");

        var failure = BackupJob.PodFailure(job, "its pod has failed", tunnelFailure, lastLine);

        Assert.Equal(codes, string.Join(' ', failure.Diagnostics.Select(finding => finding.Code)));
    }
}
