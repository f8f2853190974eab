using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Connect;

public class ConnectCommandTests
{
    [Theory]
    [InlineData("connect orders --stak prod -- FLUSHALL", "--stak")]
    [InlineData("connect orders GET key --context prod", "GET --context")]
    [InlineData("connect orders --stack prod -n shop -- GET --stack", "--stack")]
    public async Task Connect_WordsThatDontFit_AreRefusedBeforeAnythingIsSent(string line, string places)
    {
        var parsed = Root.Create(Terminal.Plain(TextWriter.Null)).Parse(line);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(
            () => parsed.InvokeAsync(new() { EnableDefaultExceptionHandler = false }));

        Assert.Equal(places.Split(' '), refusal.Diagnostics.Select(one => one.Where));
    }
}
