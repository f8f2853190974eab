using System.Net;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class LockHolderTests : IDisposable
{
    /// <summary>As the Pulumi CLI 3.125 prints it.</summary>
    private const string Locked = """
        error: the stack is currently locked by 1 lock(s). Either wait for the other process(es) to end or delete …
          s3://state/.pulumi/locks/organization/shop/dev/a.json: created by ann@agent-7 (pid 12) at 2026-12-26T03:00:00Z
        """;

    private const int NoProcess = int.MaxValue;

    private readonly StartedProcesses _started = new(Directory.CreateTempSubdirectory("redisinfra-").FullName, "1");
    private readonly LockHolder _killed =
        new("ann", Dns.GetHostName(), NoProcess, $"{TimeProvider.System.GetUtcNow():O}");

    public LockHolderTests() => _started.Add(NoProcess);

    public void Dispose() => Directory.Delete(_started.Folder, recursive: true);

    [Fact]
    public void In_Error_FindsTheHolder() =>
        Assert.Equal([new("ann", "agent-7", 12, "2026-12-26T03:00:00Z")], LockHolder.In(Locked));

    [Fact]
    public void IsDead_StartedHereAndGone_IsTrue() => Assert.True(_killed.IsDead(_started));

    [Fact]
    public void IsDead_OnAnotherMachine_IsNeverAssumed() =>
        Assert.False((_killed with { Host = "elsewhere" }).IsDead(_started));

    [Fact]
    public void IsDead_SameHostNameInAnotherPidNamespace_IsNeverAssumed() =>
        Assert.False(_killed.IsDead(_started with { PidNamespace = "2" }));

    [Fact]
    public void IsDead_NotStartedHere_IsNeverAssumed() =>
        Assert.False((_killed with { Id = NoProcess - 1 }).IsDead(_started));

    [Theory]
    [InlineData("2001-01-01T00:00:00Z")]
    [InlineData("2999-01-01T00:00:00Z")]
    [InlineData("")]
    public void IsDead_SameIdAtAnotherTime_IsNeverAssumed(string since) =>
        Assert.False((_killed with { Since = since }).IsDead(_started));

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void AreAllDead_OneDeadHolder_NeedsALineForEachLock(int locks, bool expected)
    {
        var errors = $"error: the stack is currently locked by {locks} lock(s).\n"
            + $"  a.json: created by ann@{_killed.Host} (pid {NoProcess}) at {_killed.Since}";

        Assert.Equal(expected, LockHolder.AreAllDead(errors, _started));
    }

    /// <summary>This is all that the Pulumi CLI 3.125 says about an empty lock file.</summary>
    [Fact]
    public void AreAllDead_EmptyLockFile_IsFalse() =>
        Assert.False(LockHolder.AreAllDead("error: unexpected end of JSON input", _started));
}
