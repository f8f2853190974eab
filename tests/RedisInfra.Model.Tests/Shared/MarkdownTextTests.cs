using System.Text;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Shared;

public sealed class MarkdownTextTests
{
    [Theory]
    [InlineData("orders: 6 -> 8 pods (10 %), see `a b`.", "orders: 6 -> 8 pods (10 %), see `a b`.")]
    [InlineData("a | b\nc", @"a \| b<br>c")]
    [InlineData("![x](https://example.org/id)", "`![x](https://example.org/id)`")]
    [InlineData("ask @team or a@example.org", "ask `@team` or `a@example.org`")]
    [InlineData("https://example.org WWW.example.org #1", "`https://example.org` `WWW.example.org` `#1`")]
    [InlineData("<img src=x> &commat;team", "`<img` src=x> `&commat;team`")]
    // Backticks of a client must not end a span of ours.
    [InlineData("a` @team", "`a'` `@team`")]
    [InlineData("`a``@team`", "`'a''@team'`")]
    [InlineData(@"\`a @team`", @"`\'a @team'`")]
    public void Escape_AnyText_RendersNoLinkImageOrMention(string text, string markdown) =>
        Assert.Equal(markdown, MarkdownText.Escape(text));

    [Theory]
    [InlineData("session:secret")]
    [InlineData("a” secret “b")]
    [InlineData("a\nsecret")]
    public void Escape_Key_LeavesItsNameOut(string key) => Assert.Equal(
        "The key (name left out) is large.",
        MarkdownText.Escape($"The key {KeyText.Format(Encoding.UTF8.GetBytes(key))} is large."));
}
