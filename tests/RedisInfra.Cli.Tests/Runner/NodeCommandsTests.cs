using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;

namespace RedisInfra.Cli.Tests.Runner;

public class NodeCommandsTests
{
    [Theory]
    [InlineData("zone-d", true)]
    [InlineData("Zone_D", false)]
    [InlineData("zone-", false)]
    public void Add_WithAZone_AcceptsOnlyALabelValue(string zone, bool isAccepted)
    {
        var command = new NodeCommands(Terminal.Plain(TextWriter.Null)).Create();

        var parsed = command.Parse(["add", "node-d", "--zone", zone]);

        Assert.Equal(isAccepted, parsed.Errors.Count == 0);
    }
}
