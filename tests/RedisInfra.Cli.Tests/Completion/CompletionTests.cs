using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests.Completion;

[Trait("Category", "Default")]
public class CompletionTests
{
    /// <summary>It sets the variables as bash does when Tab is pressed.</summary>
    [Theory]
    [InlineData("co", "completion config connect")]
    [InlineData("backup --stack prod ve", "verify")]
    [InlineData("connect orders --po", "--pod --pool")]
    [InlineData("up --stack ", "dev prod staging")]
    public async Task Bash_ALine_GetsTheWordsThatFit(string line, string words)
    {
        const string Script = """
            eval "$("$0" completion bash)"
            COMP_LINE="$0 $1"
            COMP_POINT=${#COMP_LINE}
            _redisinfra "$0" "${COMP_LINE##* }"
            echo "${COMPREPLY[*]}"
            """;

        var (exit, output) = await CommandLine.RunAsync(
            Repository.Root, ["bash", "-c", Script, .. CommandLine.RedisInfra, line]);

        Assert.Equal((0, words), (exit, output.Split('\n')[^1]));
    }
}
