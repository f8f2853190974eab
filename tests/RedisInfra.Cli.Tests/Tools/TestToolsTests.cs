using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Cli.Common;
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

    private async Task<IReadOnlyList<string>> FindRedisAsync(string packagedVersion)
    {
        var packaged = await _machine.AddAsync("packaged", $"echo {packagedVersion}");
        return await _machine.Installer.FindAsync(TestTools.Redis with { FromSystem = LinkAsync }, _machine.Token);

        Task LinkAsync(string folder, CancellationToken cancellationToken)
        {
            Directory.CreateDirectory($"{folder}/bin");
            foreach (var program in TestTools.Redis.Programs)
                File.CreateSymbolicLink($"{folder}/bin/{program}", packaged);
            return Task.CompletedTask;
        }
    }
}
