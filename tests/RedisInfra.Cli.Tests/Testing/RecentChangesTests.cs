using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public sealed class RecentChangesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-git-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Read_ShallowClone_LeavesOutTheCommitThatSeemsToAddEverything()
    {
        const string Script = """
            git init -q origin
            for file in a b c d; do
              touch origin/$file
              git -C origin add $file
              git -C origin -c user.name=test -c user.email=test@example.org commit -q --no-gpg-sign -m $file
            done
            git clone -q --depth 3 "file://$PWD/origin" clone
            """;
        var (exit, output) = await CommandLine.RunAsync(_folder, "sh", "-ec", Script);
        Assert.True(exit == 0, output);

        var origin = await RecentChanges.ReadAsync(Path.Combine(_folder, "origin"), CancellationToken.None);
        var clone = await RecentChanges.ReadAsync(Path.Combine(_folder, "clone"), CancellationToken.None);

        Assert.Equal([["d"], ["c"]], clone.Commits);
        Assert.Equal(origin.Rotation, clone.Rotation);
    }

    [Fact]
    public async Task Read_NoRepository_FindsNoChanges() =>
        Assert.Empty((await RecentChanges.ReadAsync(_folder, CancellationToken.None)).Commits);
}
