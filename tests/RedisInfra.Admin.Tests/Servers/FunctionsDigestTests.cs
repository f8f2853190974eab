using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Servers;

public sealed class FunctionsDigestTests
{
    private static readonly RespValue s_one = Library("one", "#!lua name=one\nreturn 1");
    private static readonly RespValue s_two = Library("two", "#!lua name=two\nreturn 2");

    [Fact]
    public void Of_NothingLoaded_IsEmpty() => Assert.Equal("", FunctionsDigest.Compute(RespValue.Create([])));

    /// <summary>A server before 7, or a user that may not ask.</summary>
    [Fact]
    public void Of_AnError_IsEmpty() =>
        Assert.Equal("", FunctionsDigest.Compute(RespValue.Create(RespKind.Error, "ERR unknown command"u8.ToArray())));

    [Fact]
    public void Of_LibrariesInAnotherOrder_IsTheSame() => Assert.Equal(
        FunctionsDigest.Compute(RespValue.Create([s_one, s_two])),
        FunctionsDigest.Compute(RespValue.Create([s_two, s_one])));

    /// <summary>A later server may tell more of a library, in another order.</summary>
    [Fact]
    public void Of_ALibraryWithMoreFields_IsTheSame()
    {
        var more = RespValue.Create([
            RespValue.Bulk("functions"), RespValue.Create([]), RespValue.Bulk("size"), RespValue.Create(7),
            .. s_one.Items]);

        Assert.Equal(
            FunctionsDigest.Compute(RespValue.Create([s_one])), FunctionsDigest.Compute(RespValue.Create([more])));
    }

    [Fact]
    public void Of_OtherLibraries_IsAnother()
    {
        RespValue[][] sets =
        [
            [s_one], [s_two], [s_one, s_two], [Library("one", "#!lua name=one\nreturn 2")],
            [Library("one", "#!lua name=one\nreturn 1", "JS")], [Library("on", "e#!lua name=one\nreturn 1")],
        ];

        var digests = sets.Select(set => FunctionsDigest.Compute(RespValue.Create(set))).ToList();

        Assert.Equal(sets.Length, digests.Distinct().Count());
        Assert.DoesNotContain("", digests);
    }

    [Fact]
    public void Of_ALibraryWithoutCode_IsNoAnswer() => Assert.Throws<FormatException>(() =>
        FunctionsDigest.Compute(
            RespValue.Create([RespValue.Create([RespValue.Bulk("library_name"), RespValue.Bulk("one")])])));

    private static RespValue Library(string name, string code, string engine = "LUA") => RespValue.Create([
        RespValue.Bulk("library_name"), RespValue.Bulk(name), RespValue.Bulk("engine"), RespValue.Bulk(engine),
        RespValue.Bulk("functions"), RespValue.Create([]), RespValue.Bulk("library_code"), RespValue.Bulk(code)]);
}
