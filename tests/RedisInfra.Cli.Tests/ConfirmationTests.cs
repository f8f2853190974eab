using Moq;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Cli.Tests;

public class ConfirmationTests
{
    [Theory]
    [InlineData("y\n", false, true)]
    [InlineData("yes\n", false, true)]
    [InlineData("YES\n", false, true)]
    [InlineData("n\n", true, false)]
    [InlineData("no\n", true, false)]
    [InlineData("\n", false, false)]
    [InlineData("\n", true, true)]
    [InlineData("yesterday\nno\n", true, false)]
    [InlineData("nothing\nyes\n", false, true)]
    public async Task AskAsync_TypedLines_TakesTheFirstValidAnswer(string typed, bool defaultAnswer, bool expected)
    {
        var keys = new Queue<char>(typed);
        var input = new Mock<IAnsiConsoleInput>();
        input.Setup(keyboard => keyboard.ReadKeyAsync(It.IsAny<bool>(), It.IsAny<CancellationToken>()))
            .ReturnsAsync(() => Press(keys.Dequeue()));
        var plain = Terminal.Plain(TextWriter.Null);
        var console = Mock.Of<IAnsiConsole>(terminal => terminal.Input == input.Object
            && terminal.Profile == plain.Profile && terminal.ExclusivityMode == plain.ExclusivityMode);

        Assert.Equal(expected, await Confirmation.AskAsync(console, "Move [these]?", defaultAnswer, default));
        Assert.Empty(keys);
    }

    private static ConsoleKeyInfo Press(char letter) =>
        new(letter, letter == '\n' ? ConsoleKey.Enter : ConsoleKey.A, shift: false, alt: false, control: false);
}
