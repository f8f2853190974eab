using RedisInfra.Cli.Backups;
using RedisInfra.Cli.Common;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Backups;

/// <summary>A user can compare the copy of a key with the fingerprints that the list of backups shows.</summary>
public sealed class FingerprintCommandTests : IDisposable
{
    private const string Fingerprint = "ec9c-8622-c0f6-1a97";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public async Task Fingerprint_FileWithALineBreak_PrintsOnlyTheFingerprint()
    {
        await File.WriteAllTextAsync(_file, "the-key\n");

        Assert.Equal($"{Fingerprint}\n", await RunAsync(_file));
    }

    [Fact]
    public async Task Fingerprint_EmptyFileOrTheKeyAsArgument_IsRefusedWithoutShowingIt()
    {
        foreach (var argument in new[] { _file, "the-key" })
        {
            var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => RunAsync(argument));
            Assert.StartsWith("RI6031", refusal.Message);
            Assert.DoesNotContain(argument, refusal.Message);
        }
    }

    [Fact]
    public void OriginNotes_NameTheKey_AndEachBackupThatIsLeft()
    {
        var own = new BackupRow("new", default, "shop/orders", "", 1, 1, 1, true) { KeyFingerprint = Fingerprint };
        var left = own with { Id = "old", ForeignBecause = "taken in the Kubernetes cluster a" };

        Assert.Matches(
            $"^1 backup .* {Fingerprint}.\n1 backup taken in the Kubernetes cluster a, .*\n  old$",
            string.Join('\n', OriginNotes.For([left, own])));
    }

    private static async Task<string> RunAsync(string file)
    {
        await using var output = new StringWriter();
        var parsed = Root.Create(Terminal.Plain(TextWriter.Null)).Parse(["backup", "fingerprint", file]);
        await parsed.InvokeAsync(new() { EnableDefaultExceptionHandler = false, Output = output });
        return output.ToString();
    }
}
