using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes.Backups;

namespace RedisInfra.Kubernetes.Tests.Backups;

public sealed class JobLogTests
{
    private const int PartLength = 16 * 1024;

    [Theory]
    [InlineData(10, 1)]
    [InlineData(PartLength, 2)]
    [InlineData(1_000_000, 2)]
    public async Task ReadLastLine_RuntimeHasStoredItInParts_IsComplete(int length, int expectedReads)
    {
        var result = new string('a', length);
        LogLine[] lines = [new("copy", "restoring"), new(LogLine.Done, result)];
        var parts = lines.SelectMany(line => $"{Document.Write(line)}\n".Chunk(PartLength)).ToList();
        var reads = 0;

        var last = await JobLog.ReadLastLineAsync(tailLines =>
        {
            reads++;
            return Task.FromResult(string.Concat(parts.TakeLast(tailLines ?? parts.Count).SelectMany(part => part)));
        });

        Assert.Equal((result, expectedReads), (last?.Reason, reads));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{\"decision\":\"done\",\"reason\":\"half of a li")]
    public async Task ReadLastLine_NoneIsComplete_IsNull(string log) =>
        Assert.Null(await JobLog.ReadLastLineAsync(_ => Task.FromResult(log)));
}
