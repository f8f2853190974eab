using System.Security.Cryptography;
using System.Text;
using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Tools;

public sealed class LabKubernetesTests : IDisposable
{
    private static readonly IReadOnlyList<string> s_programs = LabKubernetes.Tool.Programs;
    private readonly Machine _machine = new();

    public LabKubernetesTests()
    {
        foreach (var program in s_programs)
        {
            var content = Encoding.ASCII.GetBytes($"released {program}");
            _machine.Server.Files[PathOf(program)] = content;
            _machine.Server.Files[$"{PathOf(program)}.sha256"] =
                Encoding.ASCII.GetBytes(Convert.ToHexStringLower(SHA256.HashData(content)));
        }
    }

    private string Bin => Path.Combine(_machine.Root, "lab", "bin");

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task Link_NothingOnThePath_DownloadsEveryProgram()
    {
        await AssertLinksToTheReleaseAsync();

        Assert.Matches(@"^v1\.34\.3/bin/linux/(amd64|arm64)/kubelet$", PathOf("kubelet"));
    }

    [Fact]
    public async Task Link_AllOnThePath_UsesThem()
    {
        await AddAllAsync();

        await LinkAsync();

        Assert.All(s_programs, program => Assert.Equal(
            Path.Combine(_machine.Root, "path", program), new FileInfo(Path.Combine(Bin, program)).LinkTarget));
    }

    [Theory]
    [InlineData("1.33.9")]
    [InlineData("1.35.0")]
    public async Task Link_OneOnThePathHasAnotherVersion_UsesNoneOfThem(string version)
    {
        await AddAllAsync();
        var other = await _machine.AddAsync("kube-proxy", $"echo Kubernetes v{version}");

        await AssertLinksToTheReleaseAsync();
        Assert.Equal($"{other} is version {version}, but 1.34 is needed. It isn't used.", _machine.Told.Last());
    }

    [Fact]
    public async Task Link_LabHasItsPrograms_KeepsThem()
    {
        await LinkAsync();
        await AddAllAsync();

        await AssertLinksToTheReleaseAsync();
    }

    [Fact]
    public async Task Link_LinkedProgramIsGone_GetsThemAgain()
    {
        await AddAllAsync();
        await LinkAsync();
        File.Delete(Path.Combine(_machine.Root, "path", "kubelet"));

        await AssertLinksToTheReleaseAsync();
    }

    [Fact]
    public async Task Link_LastProgramHasAWrongChecksum_InstallsNone()
    {
        _machine.Server.Files[PathOf("kubelet")][0]++;

        var refused = await Assert.ThrowsAsync<DiagnosticException>(LinkAsync);

        Assert.StartsWith("RI6063 kubernetes: Version 1.34 is needed", refused.Message);
        Assert.Contains("download: kubelet doesn't have the published checksum", refused.Message);
        Assert.Empty(_machine.Files);
    }

    private static string PathOf(string program) => LabKubernetes.Tool.Release!.FileOf(program).Path;

    private Task<string[]> AddAllAsync() => Task.WhenAll(s_programs.Select(
        program => _machine.AddAsync(program, """[ "$1" = --version ] && echo Kubernetes v1.34.1""")));

    private Task LinkAsync() =>
        LabKubernetes.LinkAsync(Path.GetDirectoryName(Bin)!, _machine.Installer, _machine.Token);

    private async Task AssertLinksToTheReleaseAsync()
    {
        await LinkAsync();
        Assert.Equal(
            s_programs.Select(program => $"released {program}").Order(),
            Directory.GetFiles(Bin).Order().Select(File.ReadAllText));
    }
}
