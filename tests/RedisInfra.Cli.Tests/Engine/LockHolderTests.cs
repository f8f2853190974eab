using System.Net;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class LockHolderTests
{
    /// <summary>As the Pulumi CLI 3.125 prints it.</summary>
    private const string Locked = """
        error: the stack is currently locked by 1 lock(s). Either wait for the other process(es) to end or delete …
          s3://state/.pulumi/locks/organization/shop/dev/a.json: created by ann@agent-7 (pid 12) at 2026-12-26T03:00:00Z
        """;

    [Fact]
    public void In_Error_FindsTheHolder() =>
        Assert.Equal([new("ann", "agent-7", 12, "2026-12-26T03:00:00Z")], LockHolder.In(Locked));

    [Fact]
    public void IsDead_OnAnotherMachine_IsNeverAssumed() =>
        Assert.False(new LockHolder("ann", "elsewhere", int.MaxValue, "").IsDead);

    [Fact]
    public void IsDead_NoSuchProcessOnThisMachine_IsTrue() =>
        Assert.True(new LockHolder("ann", Dns.GetHostName(), int.MaxValue, "").IsDead);
}
