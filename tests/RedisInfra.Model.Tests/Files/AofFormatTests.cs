using System.Text;
using RedisInfra.Redis.Files;

namespace RedisInfra.Model.Tests.Files;

public sealed class AofFormatTests
{
    private const string Set = "*3|$3|SET|$1|k|$1|v|", Multi = "*1|$5|MULTI|", Exec = "*1|$4|exec|";

    [Theory]
    [InlineData($"#TS:1|{Set}{Multi}{Set}{Exec}", "", false)]
    [InlineData(Set, "*3|$3|SE", false)]
    [InlineData(Set, Multi + Set, false)]
    [InlineData(Set, $"?{Set}", true)]
    [InlineData(Set, $"*0|{Set}", true)]
    [InlineData(Set, $"*1|$2|abc|{Set}", true)]
    [InlineData(Set, $"{Multi}{Set}*x|{Exec}", true)]
    public void Check_LastPart_IsCutAfterTheLastWholeCommandOrTransaction(string good, string rest, bool isDamaged)
    {
        (string, long)? cut = rest == "" ? null : ("2", Bytes(good).Length);

        Assert.Equal(isDamaged ? cut : null, Check(Set, good + rest).Truncation);
        Assert.Equal(cut, Check(Set, good + rest, loadsTruncated: false).Truncation);
    }

    [Theory]
    [InlineData("\0\0", true)]
    [InlineData("*3|$3|SET|$1|k|$2|v\0\0\0\0", true)]
    [InlineData($"{Multi}{Set}\0", true)]
    [InlineData("\0\0x", false)]
    [InlineData("?\0\0", false)]
    public void Check_ZerosAtTheVeryEnd_CountAsATruncatedFile(string rest, bool isRemoved)
    {
        (string, long, long)? gap = ("2", Bytes(Set).Length, Bytes(Set + rest).Length);

        Assert.Equal(isRemoved ? gap : null, Check(Set, Set + rest).Gap);
        Assert.Null(Check(Set, Set + rest, loadsTruncated: false).Gap);
        Assert.Null(Check(Set + rest, Set).Gap);
    }

    [Fact]
    public void Check_EarlierPartOrManifest_CannotBeRepaired()
    {
        Assert.Equal(new FileIntegrity("4 of 31 bytes of 1 can't be read"), Check($"{Set}*3|", Set));
        Assert.Equal(new FileIntegrity("1 is missing"), Check(null, Set));
        Assert.StartsWith("the manifest", AofFormat.Check("file 1 se", _ => null, true).Damage);
    }

    private static FileIntegrity Check(string? first, string last, bool loadsTruncated = true) => AofFormat.Check(
        "file 1 seq 1 type b\nfile 0 seq 1 type h\nfile 2 seq 2 type i\n",
        name => (name == "2" ? last : first) is { } text ? new MemoryStream(Bytes(text)) : null, loadsTruncated);

    private static byte[] Bytes(string text) => Encoding.ASCII.GetBytes(text.Replace("|", "\r\n"));
}
