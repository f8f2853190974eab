using System.Text.RegularExpressions;
using RedisInfra.Bench.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;
using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests;

/// <summary>Every command that README.md and docs/contributing.md show is one that ./redisinfra takes.</summary>
public class ReadmeTests
{
    private static readonly string s_readme = Read("README.md");

    [Theory]
    [InlineData("README.md")]
    [InlineData("docs/contributing.md")]
    public void Command_InADocument_Parses(string document)
    {
        var console = Terminal.Plain(TextWriter.Null);
        var root = Root.Create(console);
        root.Add(LabCommands.Create(console));
        root.Add(TestCommand.Create(console));
        root.Add(BenchCommand.Create(console));
        var commands = Regex.Matches(Read(document), @"^ *\./redisinfra (?<args>[^\n#]+)", RegexOptions.Multiline)
            .Select(m => m.Groups["args"].Value.Trim()).ToList();
        Assert.NotEmpty(commands);
        Assert.All(commands,
            command => Assert.Empty(root.Parse(command).Errors.Select(e => $"{command}: {e.Message}")));
    }

    [Fact]
    public void File_NamedInReadme_Exists()
    {
        var names = Regex.Matches(s_readme, @"\]\((?<path>[^):#]+)\)").Select(m => m.Groups["path"].Value);
        Assert.All(names, name => Assert.True(Path.Exists(Path.Combine(Repository.Root, name)), name));
    }

    private static string Read(string document) => File.ReadAllText(Path.Combine(Repository.Root, document));
}
