using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public class TestBatchTests
{
    private static readonly string[] s_tests = ["Lab.C.One", "Lab.A.One(host: \"a.b\")", "Lab.A.Two", "Lab.B.One"];

    [Theory]
    [InlineData(0, "Lab.A Lab.B", "Lab.C")]
    [InlineData(5, "Lab.C Lab.A", "Lab.B")]
    public void Split_HasEachClassOnce_AndTheFirstDependsOnTheCommit(int rotation, string first, string second)
    {
        var batches = TestBatch.Split(Suite.Lab, s_tests, rotation);

        Assert.Equal([first, second], batches.Select(batch => string.Join(' ', batch.Classes)));
    }

    [Fact]
    public void Split_NoTests_HasNoBatch() => Assert.Empty(TestBatch.Split(Suite.Unit, [], rotation: 3));

    [Fact]
    public void Filter_DoesNotMatchAClassWithALongerName() =>
        Assert.Equal(
            "FullyQualifiedName~Lab.A.|FullyQualifiedName~Lab.B.", new TestBatch(Suite.Lab, ["Lab.A", "Lab.B"]).Filter);
}
