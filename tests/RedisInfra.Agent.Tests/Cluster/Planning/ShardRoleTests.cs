using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

public sealed class ShardRoleTests
{
    private static readonly MemberNames s_names = new("s", ["p", "q"], ["o"]);

    [Theory]
    [InlineData(true, "s myself,master -", "p master - 0-99")]
    [InlineData(true, "s myself,slave q", "q master -", "p master - 0-99")]
    [InlineData(true, "s myself,slave q", "q slave p", "p master - 0-99")]
    [InlineData(false, "s myself,slave p", "p master - 0-99")]
    [InlineData(false, "s myself,slave o", "o master - 100", "p master - 0-99")]
    [InlineData(false, "s myself,master - 100", "p master - 0-99")]
    [InlineData(false, "s myself,master -", "p slave s", "o master - 0-99")]
    [InlineData(false, "s myself,master -", "p master - 0-99", "q master - 100")]
    [InlineData(false, "s myself,master -")]
    public void MissedMaster_OnlyForAMemberThatCopiesNoSlots(bool isStray, params string[] lines) =>
        Assert.Equal(isStray ? "p" : null, ShardRole.MissedMaster(Table(lines), s_names)?.Hostname);

    [Theory]
    [InlineData("->-", "p")]
    [InlineData("-<-", null)]
    public void MissedMaster_WithAnOpenSlot_OnlyAFormerSourceIsAStray(string arrow, string? missed)
    {
        var known = Table($"s myself,master - [7{arrow}{NodeIds.Of("o").Value}]", "p master - 0-99", "o master - 100");

        Assert.Equal(missed, ShardRole.MissedMaster(known, s_names)?.Hostname);
    }

    [Theory]
    [InlineData(null, 0, "p myself,master - 0-99", "s master -")]
    [InlineData("it has keys", 1, "p myself,master - 0-99", "s master -")]
    [InlineData("doesn't know it", 0, "p myself,master - 0-99")]
    [InlineData("doesn't confirm", 0, "p myself,master -", "s master -")]
    [InlineData("doesn't confirm", 0, "o myself,master - 100", "s master -")]
    [InlineData("disagrees", 0, "p myself,master - 0-99", "s master - 100")]
    public void Obstacle_UnlessTheMasterAgreesAndNothingIsLost(string? text, int keys, params string[] answer)
    {
        var known = Table("s myself,master -", "p master - 0-99");
        var contents = new ServerContents(keys, HasFunctions: false, IsLoading: false);

        var obstacle = ShardRole.Obstacle(known.Self!, contents, known.Lines[1], new(Table(answer)) { HasData = true });

        Assert.Equal(text is null, obstacle is null);
        Assert.Contains(text ?? "", obstacle ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "s myself,master - 0", "p")]
    [InlineData(false, "s myself,master - 0", "o")]
    [InlineData(false, "s myself,slave o", "p")]
    public void MayHaveMissedElection_UntilAMasterHasHeardMostMasters(bool mayHave, string self, string heard)
    {
        var known = Table(self, "p slave s", "o master - 1", "q master - 2");

        Assert.Equal(mayHave, ShardRole.MayHaveMissedElection(known, [NodeIds.Of(heard)]));
    }

    /// <summary>A line has a letter for the id and the host, the flags, the master, and the slots.</summary>
    private static NodeTable Table(params string[] lines) => NodeTable.Parse(string.Join('\n', lines.Select(line =>
    {
        var words = line.Split(' ');
        var master = words[2] == "-" ? "-" : NodeIds.Of(words[2]).Value;
        var head = $"{NodeIds.Of(words[0]).Value} 10.0.0.1:6379@16379,{words[0]} {words[1]} {master} 0 1 1 connected";
        return string.Join(' ', words[3..].Prepend(head));
    })));
}
