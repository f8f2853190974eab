using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace RedisInfra.Tests;

/// <summary>
/// The release from which today's code must upgrade, and the samples that were recorded with it and with the baselines
/// before it: docs/contributing.md#upgrades.
/// </summary>
internal static class Baseline
{
    private const string RecordVariable = "RECORD_SAMPLES";

    public static string Root { get; } = Path.GetFullPath(Path.Combine(Here(), "../../.."));

    public static string Commit { get; } = File.ReadAllText(Path.Combine(Folder, "baseline.txt")).Trim();

    /// <summary>The name of its folder of samples, and its name in the changelog.</summary>
    public static string Name => Commit[..9];

    /// <summary>The changelog's steps for an upgrade from the baseline.</summary>
    public static string UpgradeSteps => File.ReadAllText(Path.Combine(Root, "CHANGELOG.md")).Split("\n## ")
        .Single(section => section.StartsWith($"Upgrade from {Name}\n", StringComparison.Ordinal));

    /// <summary>In a CI container, the repository belongs to another user.</summary>
    public static string[] GitOptions => ["-C", Root, "-c", $"safe.directory={Root}"];

    private static string Folder => Path.Combine(Root, "tests/Shared/Upgrades");

    private static bool IsRecording => Environment.GetEnvironmentVariable(RecordVariable) == "1";

    /// <summary>The files with this name of all baselines.</summary>
    public static IReadOnlyList<string> Samples(string name)
    {
        RequireRecorded(PathOf(name));
        return [.. Directory.GetDirectories(Folder).Select(folder => Path.Combine(folder, name)).Where(File.Exists)];
    }

    public static string PathOf(string name) => Path.Combine(Folder, Name, name);

    /// <summary>Lets <paramref name="write"/> create the baseline's file, if it is asked for and missing.</summary>
    public static Task RecordFileAsync(string name, Func<string, Task> write) =>
        RecordMissingAsync(PathOf(name), async path =>
        {
            var changes = await GitAsync(
                "diff", "--name-only", Commit, "--", "components", "infra", "stacks", ":!*.txt");
            Assert.True(changes == "", $"Only the baseline's own code may record {name}. These differ:\n{changes}");
            await write(path);
        });

    /// <inheritdoc cref="RecordFileAsync"/>
    public static Task RecordAsync(string name, Func<Task<IEnumerable<string>>> lines) =>
        RecordFileAsync(name, async path => await File.WriteAllLinesAsync(path, [.. await lines()]));

    /// <summary>The same for the sample of a format, which is recorded with the change that brings it.</summary>
    public static async Task RecordMissingAsync(string path, Func<string, Task> write)
    {
        if (!IsRecording || File.Exists(path))
            return;
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await write(path);
    }

    public static void RequireRecorded(string path) =>
        Assert.True(File.Exists(path), $"{path} is missing: record it with {RecordVariable}=1.");

    /// <summary>Fails if a recorded name is gone, unless what had the name has a higher format now.</summary>
    public static async Task KeepsNamesAsync(string sample, IEnumerable<(string Owner, int Format, string Name)> names)
    {
        var formats = names.DistinctBy(name => name.Owner).ToDictionary(name => name.Owner, name => name.Format);
        var lines = names.Select(name => $"{name.Owner} {name.Format} {name.Name}").Distinct().ToList();
        await RecordAsync(sample, () => Task.FromResult<IEnumerable<string>>(lines.Order(StringComparer.Ordinal)));

        var gone = Samples(sample).SelectMany(File.ReadLines).Except(lines).Where(line => !IsMigrated(line)).ToList();

        Assert.True(
            gone.Count == 0,
            "Users have stored these names. Keep them, or raise the format, record its sample, and migrate the old "
            + $"one:\n{string.Join('\n', gone)}");

        bool IsMigrated(string line) =>
            line.Split(' ') is [var owner, var format, ..] && formats.GetValueOrDefault(owner) > int.Parse(format);
    }

    /// <returns>The output of git.</returns>
    public static async Task<string> GitAsync(params string[] arguments)
    {
        var git = await Process.RunAndCaptureTextAsync("git", [.. GitOptions, .. arguments]);
        Assert.True(git.ExitStatus.ExitCode == 0, $"git {string.Join(' ', arguments)}: {git.StandardError}");
        return git.StandardOutput.Trim();
    }

    private static string Here([CallerFilePath] string file = "") => file;
}
