using RedisInfra.Cli.Common;

namespace RedisInfra.Runner.Testing;

/// <summary>What git knows about the latest commits. It needs no remote branch.</summary>
/// <param name="Commits">The files that each commit has changed, newest commit first.</param>
/// <param name="Rotation">A number that differs from commit to commit, and is the same on every machine.</param>
internal sealed record RecentChanges(IReadOnlyList<IReadOnlyList<string>> Commits, int Rotation)
{
    private const int MaxCommits = 20;
    private const string CommitMark = "/";

    /// <summary>Outside of a git repository, nothing counts as changed.</summary>
    public static async Task<RecentChanges> ReadAsync(string root, CancellationToken cancellationToken)
    {
        // The oldest commit of a shallow clone has no parent, and seems to add every file.
        var log = await GitAsync(
            "log", $"--max-count={MaxCommits}", "--min-parents=1", "--no-merges", "--name-only",
            $"--format=tformat:{CommitMark}");
        var commits = new List<List<string>>();
        foreach (var line in log)
        {
            if (line == CommitMark)
                commits.Add([]);
            else if (line.Length > 0)
                commits[^1].Add(line);
        }

        // The hash of the files, because rewording a commit shouldn't choose other tests.
        var tree = await GitAsync("rev-parse", "HEAD^{tree}");
        var rotation = tree is [var hash] ? Convert.ToInt32(hash[..6], fromBase: 16) : 0;
        return new(commits, rotation);

        async Task<List<string>> GitAsync(params string[] arguments)
        {
            var lines = new List<string>();
            var exit = await Child.RunAsync(
                "env", ["git", "-C", root, "-c", "log.showSignature=false", .. arguments], lines.Add, null,
                cancellationToken);
            return exit == ExitCodes.Done ? lines : [];
        }
    }
}
