using System.Formats.Tar;
using System.Text;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Cli.Tests.Tools.ReleaseServer;

namespace RedisInfra.Cli.Tests.Tools;

public sealed class PulumiInstallTests : IDisposable
{
    private const string Checksums = "v3.125.0/pulumi-3.125.0-checksums.txt";
    private const string Own = "cache/pulumi-3.125.0/bin/pulumi";
    private static readonly string s_archive = PulumiInstall.CliOnly.Release!.FileOf("pulumi").Path;
    private static readonly string s_name = Path.GetFileName(s_archive);

    /// <summary>The archives of these tests don't have the checksums of the real ones.</summary>
    private static readonly Tool s_tool =
        PulumiInstall.CliOnly with { Release = PulumiInstall.CliOnly.Release! with { Checksums = [] } };

    private readonly Machine _machine = new();

    public PulumiInstallTests() => Publish(Entry("pulumi/pulumi-language-go"), Entry("pulumi/pulumi"));

    private ReleaseServer Server => _machine.Server;

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("3.125.0")]
    [InlineData("v3.259.1")]
    [InlineData("v4.0.0-alpha.1")]
    public async Task Find_NewEnoughOnThePath_UsesItAlsoAfterAnInstallation(string version)
    {
        await FindAsync();
        _machine.Told.Clear();
        var program = await _machine.AddAsync("pulumi", $"echo 'warning: 1.2.3' >&2; echo {version}");

        Assert.Equal(program, await FindAsync());
        Assert.Empty(_machine.Told);
    }

    [Theory]
    [InlineData("echo v3.99.0", "is version 3.99.0")]
    [InlineData("echo v3.200.0; exit 1", "doesn't print its version")]
    [InlineData("echo", "doesn't print its version")]
    public async Task Find_AnotherOnThePath_SaysSoAndGoesOn(string script, string reason)
    {
        var program = await _machine.AddAsync("pulumi", script);

        await AssertInstallsAsync();
        Assert.Equal($"{program} {reason}, but 3.125 or newer is needed. It isn't used.", _machine.Told.Last());
    }

    [Fact]
    public async Task Find_AskingForTheVersion_LeavesNoHomeAndChecksForNoUpdate()
    {
        var program = await _machine.AddAsync(
            "pulumi", """echo "$PULUMI_SKIP_UPDATE_CHECK $PULUMI_HOME" > "$0.saw"; echo v3.125.0""");

        await FindAsync();

        var saw = File.ReadAllText($"{program}.saw").Trim();
        Assert.StartsWith($"true {Path.GetTempPath()}", saw);
        Assert.False(Directory.Exists(saw["true ".Length..]));
    }

    [Fact]
    public async Task Find_GoodArchive_UnpacksOnlyTheCli()
    {
        await AssertInstallsAsync();

        Assert.Matches(@"^v3\.125\.0/pulumi-v3\.125\.0-(linux|darwin)-(x64|arm64)\.tar\.gz$", s_archive);
        Assert.Equal([$"Installing pulumi 3.125.0 from 127.0.0.1 in {_machine.Cache}."], _machine.Told);
    }

    [Fact]
    public async Task Find_Installed_StartsAndDownloadsNothing()
    {
        await FindAsync();
        await _machine.AddAsync("micromamba", "exit 1");

        await AssertInstallsAsync();
        Assert.Equal([Checksums, s_archive], Server.Requests);
        Assert.Single(_machine.Told);
    }

    [Fact]
    public async Task Find_ProgramWasDeleted_InstallsItAgain()
    {
        File.Delete(await FindAsync());

        await AssertInstallsAsync();
    }

    [Fact]
    public async Task Find_WithMicromamba_DownloadsNothing()
    {
        await _machine.AddAsync(
            "micromamba", """mkdir -p "$5/bin"; echo "$*" > "$5/bin/pulumi"; chmod +x "$5"/bin/*""");

        Assert.EndsWith("--channel conda-forge pulumi-core=3.125.0\n", File.ReadAllText(await FindAsync()));
        Assert.Empty(Server.Requests);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Find_MicromambaInstallsOnlyAPart_Downloads(int exit)
    {
        await _machine.AddAsync("micromamba", $"""mkdir -p "$5/bin"; touch "$5/bin/part"; exit {exit}""");

        await AssertInstallsAsync();
    }

    [Fact]
    public async Task Find_NothingWorks_SaysWhatWasTriedAndWhatToInstall()
    {
        await _machine.AddAsync("micromamba", "echo no such package >&2; exit 1");
        Server.Files.Remove(s_archive);

        Assert.Equal(
            $"""
            RI6063 pulumi: Version 3.125 or newer is needed, but it wasn't found and couldn't be installed.
              PATH: it has no pulumi
              micromamba: it failed: no such package
              download: {s_name} can't be read: the server answers 404
            Install it and put pulumi on the PATH, or install micromamba, or set REDISINFRA_PULUMI_MIRROR to a mirror
            """ + " of its releases.",
            await RefusalAsync());
    }

    [Fact]
    public async Task Find_WrongChecksum_Refuses()
    {
        Server.Files[s_archive][^1]++;

        Assert.Contains($"download: {s_name} doesn't have the published checksum", await RefusalAsync());
    }

    [Fact]
    public async Task Find_MirrorWithAnotherArchiveAndItsChecksum_Refuses()
    {
        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => _machine.Installer.FindAsync(PulumiInstall.CliOnly, _machine.Token));

        Assert.Contains($"download: {s_name} doesn't have the published checksum", refused.Message);
    }

    [Fact]
    public async Task Find_ChecksumsOnlyOfOtherFiles_Refuses()
    {
        Server.Files[Checksums] = Encoding.ASCII.GetBytes($"{Sha256(Server.Files[s_archive])}  {s_name}.sig\n");

        Assert.Contains($"download: {Checksums} has no checksum for {s_name}", await RefusalAsync());
    }

    [Fact]
    public async Task Find_NoChecksumFile_Refuses()
    {
        Server.Files.Remove(Checksums);

        Assert.Contains("checksums.txt can't be read: the server answers 404", await RefusalAsync());
    }

    [Fact]
    public async Task Find_TruncatedDownload_Refuses()
    {
        Server.Halfway = path => Task.FromResult(path != s_archive);

        Assert.Contains($"download: {s_name} can't be read: ", await RefusalAsync());
    }

    [Fact]
    public async Task Find_ArchiveWithOtherPaths_WritesNoneOfThem()
    {
        Publish(
            Entry("../../../escaped"), Entry("pulumi/../../../../pulumi"), Entry($"{_machine.Root}/escaped"),
            new PaxTarEntry(TarEntryType.SymbolicLink, "pulumi/pulumi") { LinkName = "/bin/sh" });

        Assert.Contains($"download: {s_name} has no file pulumi", await RefusalAsync());
    }

    [Fact]
    public async Task Find_CacheCantBeCreated_Refuses()
    {
        File.CreateSymbolicLink(_machine.Cache, "/dev/null");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(FindAsync);
        Assert.Contains($"installing in {_machine.Cache}: ", refused.Message);
    }

    [Fact]
    public async Task Find_Cancelled_LeavesNothing()
    {
        using var cancel = new CancellationTokenSource();
        Server.Halfway = async path =>
        {
            if (path == s_archive)
                await cancel.CancelAsync();

            return true;
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => _machine.Installer.FindAsync(s_tool, cancel.Token));
        Assert.Empty(_machine.Files);
    }

    [Fact]
    public async Task Find_AfterAKilledInstallation_RemovesItsFiles()
    {
        var left = Directory.CreateDirectory(Path.Combine(_machine.Cache, "pulumi-3.125.0.new", "killed", "bin"));
        File.WriteAllText(Path.Combine(left.FullName, "pulumi"), "half");

        await AssertInstallsAsync();
    }

    [Fact]
    public async Task Find_TwoAtOnce_DownloadOnce()
    {
        Server.Halfway = async _ =>
        {
            while (!_machine.Told.Contains("Waiting for another process that installs pulumi."))
                await Task.Delay(10, _machine.Token);

            return true;
        };

        await Task.WhenAll(AssertInstallsAsync(), AssertInstallsAsync());
        Assert.Equal([Checksums, s_archive], Server.Requests);
    }

    private void Publish(params TarEntry[] entries)
    {
        var archive = Archive(entries);
        Server.Files[s_archive] = archive;
        Server.Files[Checksums] = Encoding.ASCII.GetBytes($"{Sha256([])}  other.zip\n{Sha256(archive)}  {s_name}\n");
    }

    private async Task<string> FindAsync() =>
        Assert.Single(await _machine.Installer.FindAsync(s_tool, _machine.Token));

    private async Task AssertInstallsAsync()
    {
        var program = await FindAsync();
        Assert.Equal(Path.Combine(_machine.Root, Own), program);
        Assert.Equal("pulumi/pulumi", File.ReadAllText(program));
        Assert.Equal([Own], _machine.Files);
    }

    private async Task<string> RefusalAsync()
    {
        var refused = await Assert.ThrowsAnyAsync<DiagnosticException>(FindAsync);
        Assert.Empty(_machine.Files);
        return refused.Message;
    }
}
