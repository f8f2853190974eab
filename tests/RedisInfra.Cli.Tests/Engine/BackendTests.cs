using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class BackendTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("redisinfra-backend-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(null, null, false, null, "file://HERE")]
    [InlineData(null, null, false, "s3://login", "s3://login")]
    [InlineData(null, null, true, "s3://login", "file://HERE")]
    [InlineData(null, "s3://project", true, "s3://login", "s3://project")]
    [InlineData("s3://variable", "s3://project", true, "s3://login", "s3://variable")]
    [InlineData(null, "file://./state", false, null, "file://HERE/state")]
    [InlineData("file://~", null, false, null, "file://~")]
    public void BackendOf_SeveralAreNamed_TakesTheFirstInOrder(
        string? variable, string? ofProject, bool hasLocalState, string? login, string expected)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "Pulumi.yaml"), $"backend:\n  url: {ofProject}\n");
        if (hasLocalState)
            _folder.CreateSubdirectory(".pulumi/stacks");

        var backend = PulumiEnvironment.BackendOf(
            new Project(_folder.FullName), login, name => name == PulumiEnvironment.Backend ? variable : null);

        Assert.Equal(expected.Replace("HERE", _folder.FullName), backend);
    }
}
