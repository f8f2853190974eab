using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Model.Tests.Addresses;

public class ServerAddressTests
{
    [Theory]
    [InlineData("10.0.0.7:6379", "10.0.0.7", 6379)]
    [InlineData("redis-0.example:1", "redis-0.example", 1)]
    [InlineData("localhost:65535", "localhost", 65535)]
    [InlineData("[2001:db8::7]:6379", "2001:db8::7", 6379)]
    [InlineData("[::1]:6379", "::1", 6379)]
    public void TryParse_Address_IsReadAndWrittenTheSame(string text, string host, int port)
    {
        Assert.True(ServerAddress.TryParse(text, out var address));
        Assert.Equal(new ServerAddress(host, port), address);
        Assert.Equal(text, address.ToString());
    }

    [Theory]
    [InlineData("")]
    [InlineData("10.0.0.7")]
    [InlineData(":6379")]
    [InlineData("10.0.0.7:")]
    [InlineData("10.0.0.7:0")]
    [InlineData("10.0.0.7:65536")]
    [InlineData("10.0.0.7:+1")]
    [InlineData("::1:6379")]
    [InlineData("[]:6379")]
    [InlineData("[10.0.0.7]:6379")]
    [InlineData("a b:6379")]
    public void TryParse_NoAddress_IsRefused(string text) => Assert.False(ServerAddress.TryParse(text, out _));

    [Theory]
    [InlineData("old", "old:6379")]
    [InlineData("old_cache.shop:7000", "old_cache.shop:7000")]
    [InlineData("[fd00::7]:7000", "[fd00::7]:7000")]
    [InlineData("[fd00::7]", "[fd00::7]:6379")]
    [InlineData("fd00::7", null)]
    [InlineData("", null)]
    [InlineData("redis://:password@old:6379", null)]
    public void ServerPlace_OfATakeover_HasADefaultPort(string text, string? expected) =>
        Assert.Equal(expected, ServerLocation.Parse(text)?.ToString());
}
