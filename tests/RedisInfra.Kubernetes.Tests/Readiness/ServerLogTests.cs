using k8s.Models;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

public sealed class ServerLogTests
{
    private const string Prefix = "31:M 08 Jan 2027 12:12:56.077";

    private const string Crash = $"""
        {Prefix} * Ready to accept connections tcp
        === REDIS BUG REPORT START: Cut & paste starting from here ===
        {Prefix} # === ASSERTION FAILED CLIENT CONTEXT ===
        {Prefix} # client->argv[2] = "planted
        planted" (refcount: 1)
        {Prefix} # ==> t_set.c:12 'size > 0' is not true
        {Prefix} # Redis 8.8.0 crashed by signal: 11, si_code: 0
        ------ STACK TRACE ------
        /lib/x86_64-linux-gnu/libc.so.6(epoll_wait+0x56)[0x7f73bc919f36]
        redis-server *:6379 [cluster](+0xa3f46)[0x55a53169ff46]
        ------ REGISTERS ------
        {Prefix} # (00007ffc5c513a0f) -> planted
        ------ CURRENT CLIENT INFO ------
        argv[2]: '"planted"'
        {Prefix} # key 'planted' found in DB containing the following object:
        ------ A FUTURE SECTION ------
        planted
        === REDIS BUG REPORT END. Make sure to include from START to END. ===
        {Prefix} # Background saving terminated by signal 11
        """;

    [Fact]
    public void WithoutData_CrashReport_KeepsTheCauseAndTheStackTrace() => Assert.Equal(
        $"""
        {Prefix} * Ready to accept connections tcp
        === REDIS BUG REPORT START: Cut & paste starting from here ===
        {Prefix} # === ASSERTION FAILED CLIENT CONTEXT ===
        {Prefix} # ==> t_set.c:12 'size > 0' is not true
        {Prefix} # Redis 8.8.0 crashed by signal: 11, si_code: 0
        /lib/x86_64-linux-gnu/libc.so.6(epoll_wait+0x56)[0x7f73bc919f36]
        redis-server *:6379 [cluster](+0xa3f46)[0x55a53169ff46]
        === REDIS BUG REPORT END. Make sure to include from START to END. ===
        {Prefix} # Background saving terminated by signal 11
        """,
        ServerLog.WithoutData("redis", Crash));

    [Theory]
    [InlineData("REDIS")]
    [InlineData("VALKEY")]
    public void WithoutData_LogBeginsOrEndsAnywhere_HasNoValue(string server)
    {
        var log = Crash.Replace("REDIS", server);
        for (var cut = 0; cut < log.Length; cut++)
        {
            Assert.DoesNotContain("planted", ServerLog.WithoutData("redis", log[cut..]));
            Assert.DoesNotContain("planted", ServerLog.WithoutData("redis", log[..cut]));
        }
    }

    [Theory]
    [InlineData(@"Latest backlog is '""*3\r\n$3\r\nSET\r\nvalue""'", "Latest backlog is [removed]")]
    [InlineData("Query buffer during protocol error: 'SET k v'", "Query buffer during protocol error: [removed]")]
    [InlineData("id=58 (qbuf initial bytes: \"value\")", "id=58 (qbuf initial bytes: [removed]")]
    [InlineData("A future message about 'value' and more", "A future message about [removed]")]
    [InlineData("Unknown command 'JSON.SET' reading the file", "Unknown command 'JSON.SET' reading the file")]
    [InlineData("00000010  0d 0a 76 61 6c 75 65   |..value|", "[removed]")]
    [InlineData("Can't open 'dump.rdb': it doesn't exist", "Can't open 'dump.rdb': it doesn't exist")]
    [InlineData(">>> 'maxmemory-polcy allkeys-lru'", ">>> 'maxmemory-polcy allkeys-lru'")]
    public void WithoutData_OrdinaryLine_EndsWhereItQuotesData(string line, string expected) =>
        Assert.Equal(expected, ServerLog.WithoutData("redis", line));

    [Fact]
    public void WithoutData_LogOfAnotherContainer_IsUnchanged() =>
        Assert.Equal("""{"text":"two words"}""", ServerLog.WithoutData("agent", """{"text":"two words"}"""));

    [Fact]
    public void DescribeExit_ServerHasCrashed_QuotesNoValue()
    {
        var exit = new V1ContainerStateTerminated { ExitCode = 139, Message = Crash };

        Assert.DoesNotContain("planted", ContainerDiagnosis.DescribeExit("redis", exit));
    }
}
