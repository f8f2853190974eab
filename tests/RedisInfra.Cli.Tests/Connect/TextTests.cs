using System.Text;
using RedisInfra.Cli.Connect;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Tests.Connect;

public class TextTests
{
    [Theory]
    [InlineData("", null)]
    [InlineData("  GET \t a\\b ", "GET|a\\b")]
    [InlineData("""SET "a b" 'c "d' "" """, "SET|a b|c \"d|")]
    [InlineData("""SET "\x00\xff\n\"\\" 'it\'s\n'""", "SET|\0\xff\n\"\\|it's\\n")]
    public void Split_Line_HasTheWordsOfRedisCli(string line, string? words) => Assert.Equal(
        words?.Split('|') ?? [], CommandText.Split(Encoding.Latin1.GetBytes(line))!.Select(Encoding.Latin1.GetString));

    [Theory]
    [InlineData("SET a \"b")]
    [InlineData("SET a 'b'c")]
    [InlineData("SET a it's")]
    [InlineData("SET a \"b\\\"")]
    public void Split_QuotesThatEncloseNoWord_IsNull(string line) =>
        Assert.Null(CommandText.Split(Encoding.Latin1.GetBytes(line)));

    [Fact]
    public void Reply_Nested_IsNumberedForPeopleAndBareForPrograms()
    {
        var reply = RespValue.Create(
            [RespValue.Create(7), RespValue.Create([RespValue.Bulk("é\"\e"), RespValue.Null]), RespValue.Create([])]);

        Assert.Equal(
            """
            1) (integer) 7
            2) 1) "é\"\x1b"
               2) (nil)
            3) (empty array)

            """, Encoding.UTF8.GetString(ReplyText.Readable(reply)));
        Assert.Equal("7\né\"\e\n\n", Encoding.UTF8.GetString(ReplyText.Raw(reply)));
    }

    [Fact]
    public void Reply_Binary_IsEscapedForPeopleOnly()
    {
        var reply = RespValue.Create(RespKind.Bulk, [0xff, 0, (byte)'a']);

        Assert.Equal("\"\\xff\\x00a\"\n", Encoding.UTF8.GetString(ReplyText.Readable(reply)));
        Assert.Equal([0xff, 0, (byte)'a', (byte)'\n'], ReplyText.Raw(reply));
    }
}
