using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Copying;

/// <summary>
/// A takeover's writes outlast the call for their part, and share a connection that a cancellation closes. So only the
/// caller may cancel them.
/// </summary>
public sealed class KeyCopierTests
{
    [Fact]
    public async Task EachPartAsync_HasReturned_OnlyTheCallerCancelsPendingWrites()
    {
        using var caller = new CancellationTokenSource();
        var writes = CancellationToken.None;

        await CopierOf(nextCursor: "0").EachPartAsync(StartWrites, caller.Token);

        Assert.False(writes.IsCancellationRequested);
        await caller.CancelAsync();
        Assert.True(writes.IsCancellationRequested);

        Task StartWrites(KeyPart part, CancellationToken token)
        {
            writes = token;
            return Task.CompletedTask;
        }
    }

    [Fact]
    public async Task EachPartAsync_APartFails_EndsTheListing_ButCancelsNoWrites()
    {
        var writes = CancellationToken.None;

        await Assert.ThrowsAsync<IOException>(() => CopierOf(nextCursor: "1").EachPartAsync(Fail, default));

        Assert.False(writes.IsCancellationRequested);

        Task Fail(KeyPart part, CancellationToken token)
        {
            writes = token;
            throw new IOException("the target is full");
        }
    }

    /// <param name="nextCursor">The cursor in each reply to SCAN. The listing only ends with "0".</param>
    private static KeyCopier CopierOf(string nextCursor)
    {
        var page = RespValue.Create([RespValue.Bulk(nextCursor), RespValue.Create([RespValue.Bulk("key")])]);
        var source = new KeyServer("source", (commands, _) => Task.FromResult(commands.Select(Answer).ToArray()));
        return new(source, _ => 0, partBytes: 100) { PartKeys = () => 1 };

        RespValue Answer(RespCommand command) => command.Name == "SCAN" ? page : RespValue.Create(50);
    }
}
