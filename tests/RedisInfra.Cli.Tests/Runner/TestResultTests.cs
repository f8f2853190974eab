using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Runner;

public class TestResultTests
{
    [Fact]
    public async Task Read_EveryOutcome_IsCounted()
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, """
                <TestRun xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010"><Results>
                  <UnitTestResult outcome="Passed"/>
                  <UnitTestResult outcome="Passed" testName="E.F" duration="00:01:02.5000000"/>
                  <UnitTestResult outcome="Failed" testName="A.B"><Output><ErrorInfo>
                    <Message>1 isn't 2</Message><StackTrace>at A.B()</StackTrace>
                  </ErrorInfo></Output></UnitTestResult><UnitTestResult outcome="Timeout" testName="C.D"/>
                  <UnitTestResult outcome="NotExecuted"/>
                </Results></TestRun>
                """);
            var tests = TestResult.Read(file);
            Assert.Equal("2 passed, 2 failed, 1 skipped", TestCounts.Count(tests).ToString());
            Assert.Equal(new TestResult("E.F", TestOutcome.Passed, TimeSpan.FromSeconds(62.5)), tests[1]);
            Assert.Equal("1 isn't 2\nat A.B()", tests[2].Reason);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
