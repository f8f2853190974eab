using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Info;

public sealed class InfoTextTests
{
    [Fact]
    public void Databases_WithTheKeySizesOfRedis8_AreOnlyThoseWithKeys() =>
        Assert.Equal([3], InfoText.Parse("db3:keys=2,expires=0\r\ndb3_distrib_strings_sizes:1=2\r\n").Databases);
}
