using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests;

public sealed class ProseTests
{
    [Fact]
    public void Render_LongLine_WrapsBetweenWordsAndIndentsTheRest() => Assert.Equal(
        "Effects:\n\n  data: orders-3-0,\n    orders-3-1  join\n",
        Render("Effects:\n\n  data: orders-3-0, orders-3-1  join\n", width: 24));

    [Theory]
    [InlineData("kubectl delete statefulset orders.v1 --cascade=orphan")]
    [InlineData("`redisinfra failover orders --lost`")]
    public void Render_CommandWiderThanTheTerminal_StaysOnOneLine(string command) =>
        Assert.Equal($"Run\n  {command},\n  and wait.\n", Render($"Run {command}, and wait.", width: 20));

    [Fact]
    public void Render_InALog_NeverWraps()
    {
        var line = string.Join(' ', Enumerable.Repeat("word", Terminal.NoWrap));

        Assert.Equal($"{line}\n", Render(line, Terminal.NoWrap));
    }

    private static string Render(string text, int width)
    {
        using var output = new StringWriter();
        var console = Terminal.Plain(output);
        console.Profile.Width = width;
        console.Write(new Prose(text));
        return output.ToString();
    }
}
