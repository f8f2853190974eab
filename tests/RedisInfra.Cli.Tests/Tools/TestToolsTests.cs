using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Tools;

/// <summary>The ways to install that only the tools of the tests use.</summary>
public sealed class TestToolsTests : IDisposable
{
    private readonly Machine _machine = new();

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task Find_ReleaseIsAZipFile_UnpacksTheProgram()
    {
        using var archive = new MemoryStream();
        using (var zip = new ZipArchive(archive, ZipArchiveMode.Create))
        using (var entry = zip.CreateEntry("v1/program").Open())
            entry.Write("content"u8);
        var checksum = Convert.ToHexString(SHA256.HashData(archive.ToArray()));
        _machine.Server.Files["a.zip"] = archive.ToArray();
        _machine.Server.Files["SUMS"] = Encoding.ASCII.GetBytes($"Hash: SHA1\n\n{checksum}  a.zip\n");
        var tool = PulumiInstall.CliOnly with { Release = new("", "MIRROR", _ => new("a.zip", "SUMS", "v1/program")) };

        var programs = await _machine.Installer.FindAsync(tool, _machine.Token);

        Assert.Equal("content", await File.ReadAllTextAsync(programs[0]));
    }

    [Fact]
    public async Task Find_SystemHasTheOldestVersion_UsesIt() =>
        Assert.StartsWith(_machine.Cache, (await FindRedisAsync("7.0.15"))[0]);

    [Fact]
    public async Task Find_SystemHasAnOlderVersion_SaysSoAndKeepsNothing()
    {
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => FindRedisAsync("6.0.16"));

        Assert.Contains("redis-server is version 6.0.16", refused.Message);
        Assert.Empty(_machine.Files);
    }

    [Fact]
    public async Task PathWith_InstallationHasProgramsOfDependencies_DoesNotHideTheSystems()
    {
        var openssl = await _machine.AddAsync("openssl", "exit 0");
        var redis = await PackagedRedisAsync("7.0.15", dependencies: "openssl");

        var path = await _machine.Installer.PathWithAsync(redis, _machine.Token);

        Assert.All(redis.Programs, program => Assert.StartsWith(_machine.Cache, SearchPath.Find(path, program)));
        Assert.Equal(openssl, SearchPath.Find(path, "openssl"));
    }

    private async Task<IReadOnlyList<string>> FindRedisAsync(string packagedVersion) =>
        await _machine.Installer.FindAsync(await PackagedRedisAsync(packagedVersion), _machine.Token);

    private async Task<Tool> PackagedRedisAsync(string version, params string[] dependencies)
    {
        var packaged = await _machine.AddAsync("packaged", $"echo {version}");
        return TestTools.Redis with { FromSystem = LinkAsync };

        Task LinkAsync(string folder, CancellationToken cancellationToken)
        {
            Directory.CreateDirectory($"{folder}/bin");
            foreach (var program in TestTools.Redis.Programs.Concat(dependencies))
                File.CreateSymbolicLink($"{folder}/bin/{program}", packaged);
            return Task.CompletedTask;
        }
    }
}
