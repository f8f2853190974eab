using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Cli.Tests.Tools;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Runner.Sdk;
using static RedisInfra.Cli.Tests.Tools.ReleaseServer;

namespace RedisInfra.Cli.Tests.Runner;

public sealed class SdkChooserTests : IDisposable
{
    private static readonly ReleaseFile s_file = PulumiInstall.Whole.Release!.FileOf("pulumi");

    private readonly Machine _machine = new();
    private readonly Tool _pulumi;

    public SdkChooserTests()
    {
        var archive = Archive(
            Entry("pulumi/pulumi"), Entry("pulumi/pulumi-language-dotnet"), Entry("pulumi/pulumi-language-nodejs"),
            Entry("pulumi/../../escaped"));
        _machine.Server.Files[s_file.Path] = archive;
        var release = PulumiInstall.Whole.Release! with { Checksums = new() { [s_file.Name] = Sha256(archive) } };
        _pulumi = PulumiInstall.Whole with { Release = release };
    }

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task Choose_PathHasOnlyTheCli_InstallsTheWholeRelease()
    {
        await _machine.AddAsync("pulumi", "echo v3.125.0");
        await _machine.AddAsync("micromamba", "exit 1");

        Assert.Equal("official", await ChooseAsync(restore: "exit 0"));

        Assert.Equal(
            ["pulumi", "pulumi-language-dotnet", "pulumi-language-nodejs"],
            _machine.Files.Select(Path.GetFileName).Order());
        Assert.DoesNotContain(_machine.Told, line => line.Contains("conda-forge"));
    }

    [Fact]
    public async Task Choose_PathHasAWholeInstallation_DownloadsNothing()
    {
        await _machine.AddAsync("pulumi", "echo v3.259.0");
        await _machine.AddAsync("pulumi-language-dotnet", "exit 1");

        Assert.Equal("official", await ChooseAsync(restore: "exit 0"));
        Assert.Empty(_machine.Server.Requests);
    }

    [Fact]
    public async Task Choose_ReleaseIsUnavailable_FallsBackInOneLine()
    {
        await _machine.AddAsync("pulumi", "echo v3.125.0");
        _machine.Server.Files.Clear();

        Assert.Equal("stand-ins", await ChooseAsync(restore: "exit 0"));
        Assert.EndsWith("can't be downloaded", Assert.Single(_machine.Told));
    }

    [Theory]
    [InlineData("echo 'a : error NU1101: Unable to find package Pulumi.'; exit 1", "or lack Pulumi's packages")]
    [InlineData("echo 'a : error NU1301: Unable to load the index.'; exit 1", "or lack Pulumi's packages")]
    [InlineData("echo 'Restoring packages for a...'; exec /bin/sleep 600", "don't answer")]
    public async Task Choose_PackagesAreUnavailable_FallsBack(string restore, string reason)
    {
        Assert.Equal("stand-ins", await ChooseAsync(restore));
        Assert.EndsWith(reason, _machine.Told.Last());
    }

    [Fact]
    public async Task Choose_ReleaseHasAWrongChecksum_Refuses()
    {
        _machine.Server.Files[s_file.Path][^1]++;

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ChooseAsync(restore: "exit 0"));
        Assert.Contains("doesn't have the published checksum", refused.Message);
    }

    [Fact]
    public async Task Choose_OnePackageIsMissingAndAnotherHasAWrongHash_Refuses()
    {
        const string Restore = "echo 'a : error NU1101: Missing.'; echo 'a : error NU1403: Wrong hash.'; exit 1";

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ChooseAsync(Restore));
        Assert.Contains("NU1403", refused.Message);
    }

    private async Task<string> ChooseAsync(string restore)
    {
        var dotnet = await _machine.AddAsync("dotnet", restore);
        var chooser = new SdkChooser(_machine.Installer, _pulumi, dotnet, _machine.Told.Enqueue)
        {
            AnswerLimit = TimeSpan.FromMilliseconds(100),
        };
        return await chooser.ChooseAsync(_machine.Token);
    }
}
