using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Placement;

/// <summary>
/// The commands of a how-to page, which are the lines of its blocks of "sh". An indented line continues a command. A
/// test runs them in their order, as a user in the project's folder who answers yes to each plan.
/// </summary>
internal sealed partial class Runbook
{
    /// <summary>$0 is the launcher. The commands with kubectl are an administrator's.</summary>
    private const string Prelude = """
        redisinfra() {
          [ "$1" = status ] || [ "$1" = backup ] || set -- "$@" --yes
          "$0" "$@"
        }
        kubectl() { KUBECONFIG=$LAB_KUBECONFIG command kubectl --namespace "$NAMESPACE" "$@"; }
        """;

    private readonly CliProject _project;
    private readonly string _page;
    private readonly Queue<string> _commands;

    /// <param name="project">The deployed project.</param>
    /// <param name="page">The path of the page in the repository.</param>
    /// <param name="section">The heading of the only section to follow; null for the whole page.</param>
    public Runbook(CliProject project, string page, string? section = null)
    {
        _project = project;
        _page = page;
        var text = File.ReadAllText(Path.Combine(Repository.Root, page));
        if (section is not null)
            text = text.Split("\n## ").Single(part => part.StartsWith($"{section}\n", StringComparison.Ordinal));
        var commands = Block().Matches(text).SelectMany(block => EndOfCommand().Split(block.Groups["text"].Value));
        _commands = new Queue<string>(commands.Where(command => command != ""));
    }

    /// <summary>The shell variables that the page asks its reader to set.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>The folder in which the commands run.</summary>
    public string Folder => Path.GetDirectoryName(_project.StackFile)!;

    /// <summary>Runs the next command of the page, which must begin with this text.</summary>
    public Task<CliResult> RunAsync(string beginning) => RunInShellAsync(TakeNext(beginning));

    public void AssertAllCommandsRan() =>
        Assert.True(_commands.Count == 0, $"no test runs these commands of {_page}: {string.Join("; ", _commands)}");

    private string TakeNext(string beginning)
    {
        Assert.True(_commands.Count > 0, $"{_page} has no command left for \"{beginning}\"");
        Assert.StartsWith(beginning, _commands.Peek(), StringComparison.Ordinal);
        return _commands.Dequeue();
    }

    private async Task<CliResult> RunInShellAsync(string command)
    {
        var environment = new Dictionary<string, string?>(_project.Environment)
        {
            ["PULUMI_STACK"] = CliProject.Stack,
            ["LAB_KUBECONFIG"] = Lab.Kubeconfig,
            ["NAMESPACE"] = _project.Namespace,
        };
        foreach (var (name, value) in Variables)
            environment[name] = value;

        Timeline.Print($"{_page}: {command}");
        var script = $"{Prelude}\ncd '{Folder}'\n{command}";
        await using var run = new CliRun("bash", ["-uec", script, CliRun.Launcher], environment);
        var result = await run.EndAsync(CliProject.Limit);
        Console.WriteLine(result.Output);
        return result;
    }

    [GeneratedRegex("```sh\n(?<text>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Block();

    [GeneratedRegex("\n(?! )")]
    private static partial Regex EndOfCommand();
}
