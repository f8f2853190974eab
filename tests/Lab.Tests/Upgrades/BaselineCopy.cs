using System.Formats.Tar;

namespace Lab.Tests.Upgrades;

/// <summary>The baseline's commit in a temporary folder. As in a user's clone, its first command builds it.</summary>
internal sealed class BaselineCopy : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-baseline-").FullName;

    public string Tool => Path.Combine(_folder, "redisinfra");

    public async Task CheckOutAsync()
    {
        var archive = Path.Combine(_folder, "baseline.tar");
        await Baseline.GitAsync("archive", $"--output={archive}", Baseline.Commit);
        await TarFile.ExtractToDirectoryAsync(archive, _folder, overwriteFiles: false);
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return ValueTask.CompletedTask;
    }
}
