using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Diagnostics;

public class DocsTests
{
    private const string Site = "https://site.example/docs";

    [Theory]
    [InlineData("See docs/data-loss.md.", $"See {Site}/data-loss/.")]
    [InlineData("(docs/how-to/secure.md#tls)", $"({Site}/how-to/secure/#tls)")]
    [InlineData("See https://other.example/docs/page.md.", "See https://other.example/docs/page.md.")]
    public void Link_InARelease_LeadsToTheSite(string text, string expected)
    {
        Assert.Equal(expected, Docs.Link(text, Site));
        Assert.Equal(expected, Docs.Link(expected, Site));
    }

    [Fact]
    public void Link_InAClone_StaysAPath() =>
        Assert.Equal("See docs/data-loss.md.", Docs.Link("See docs/data-loss.md."));
}
