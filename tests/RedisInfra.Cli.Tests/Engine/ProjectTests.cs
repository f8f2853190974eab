using RedisInfra.Cli.Engine;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class ProjectTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("redisinfra-");

    [Theory]
    [InlineData("dotnet", "shop.csproj", false)]
    [InlineData("nodejs", "index.ts", false)]
    [InlineData("dotnet", "Pulumi.dev.yaml", true)]
    [InlineData("{ name: dotnet, options: { binary: shop.dll } }", "shop.csproj", false)]
    public void RunsOwnProgram_OnlyForStackFiles(string runtime, string file, bool expected)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, file), "");

        Assert.Equal(expected, NewProject($"runtime: {runtime}").RunsOwnProgram);
    }

    [Theory]
    [InlineData("", "redisinfra /tool")]
    [InlineData("plugins: { providers: [{ name: random, path: /own }] }", "random /own", "redisinfra /tool")]
    public void CopyWithProgram_Always_AddsTheProviderToThePluginsOfTheProject(string plugins, params string[] expected)
    {
        var copy = _folder.CreateSubdirectory("copy").FullName;

        NewProject($"runtime: dotnet\n{plugins}").CopyWithProgram(copy, "/tool");

        var providers = (YamlSequenceNode)new Project(copy).File.At("plugins", "providers")!;
        Assert.Equal(expected, providers.Select(provider => $"{provider["name"]} {provider["path"]}"));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private Project NewProject(string settings)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "Pulumi.yaml"), $"name: shop\n{settings}\n");
        return new Project(_folder.FullName);
    }
}
