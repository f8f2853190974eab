using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Shared;

public sealed class ImagesTests
{
    /// <summary>
    /// A newer minor version may write files that the older one can't read, so users couldn't go back. Only a new major
    /// version of RedisInfra may change these numbers.
    /// </summary>
    [Theory]
    [InlineData(Images.Redis, "redis:8.8.")]
    [InlineData(Images.Valkey, "valkey:9.1.")]
    [InlineData(Images.HaProxy, "haproxy:3.0.")]
    [InlineData(Images.Zookeeper, "zookeeper:3.9.")]
    public void DefaultServer_WithinVersion1_OnlyChangesByPatches(string image, string line) =>
        Assert.Contains($"/{line}", image);

    [Fact]
    public void Renovate_Always_FindsEveryDefault()
    {
        var manager = JsonNode.Parse(Read("renovate.json"))!["customManagers"]![0]!;
        var source = Read((string)manager["managerFilePatterns"]![0]!);

        var found = Regex.Matches(source, (string)manager["matchStrings"]![0]!);

        Assert.Equal(
            typeof(Images).GetFields().Select(field => $"{field.GetValue(null)}"),
            found.Select(match => match.Value.Trim('"')));
    }

    /// <summary>The docs say that these versions are tested.</summary>
    [Theory]
    [InlineData(Images.Redis, "REDIS_VERSION=")]
    [InlineData(Images.Valkey, "VALKEY_VERSION=")]
    [InlineData(Images.Rclone, "RCLONE_VERSION=")]
    [InlineData(Images.HaProxy, "HAPROXY_VERSION=")]
    [InlineData(Images.Zookeeper, "ZOOKEEPER_VERSION=")]
    public void Default_HasTheMinorVersionOfTheLab_AndNoWarning(string image, string inLab)
    {
        var minor = Regex.Match(image, @":(\d+\.\d+)\.\d+").Groups[1].Value;

        Assert.Matches($@"{inLab}{Regex.Escape(minor)}\b", Read("infra/lab/image.sh"));
        Assert.Empty(Warnings(image));
    }

    [Theory]
    [InlineData("docker.io/library/redis:7.4.2", "7.4.12")]
    [InlineData("mirror.example:5000/bitnami/redis:8.6.1-debian-12-r3", "8.6.10")]
    [InlineData("redis:8.2.9@sha256:0123", "8.2.13")]
    [InlineData("redis:7.0.15-alpine", "7.2.17")]
    [InlineData("redis:8.0", "8.2.13")]
    [InlineData("valkey/valkey:9.0.5", "9.0.9")]
    [InlineData("zookeeper:3.7.2-jre-17", "3.8.8")]
    public void Check_AnOldPatch_NamesTheNearestFixThatIsNotOlder(string image, string fix) =>
        Assert.Contains($"Use {fix} or newer", Assert.Single(Warnings(image)).ToString());

    [Theory]
    [InlineData("redis:8.10.0", "8.8")]
    [InlineData("valkey/valkey:9.2", "9.1")]
    [InlineData("zookeeper:4.0.0", "3.9")]
    public void Check_ANewerMinorVersion_NamesTheTestedOne(string image, string tested) =>
        Assert.Contains($"newest tested version is {tested}.", Assert.Single(Warnings(image)).ToString());

    [Theory]
    [InlineData("redis:7.4.12")]
    [InlineData("redis:7.4")]
    [InlineData("redis:8")]
    [InlineData("redis:8.8.99")]
    [InlineData("redis@sha256:0123")]
    [InlineData("redis:6379/cache:1.0.0")]
    [InlineData("oliver006/redis_exporter:v1.92.1")]
    public void Check_AFixedOrUnknownVersion_DoesNotWarn(string image) => Assert.Empty(Warnings(image));

    [Theory]
    [InlineData(RedisEngine.Redis, "valkey/valkey:9.1.2", true)]
    [InlineData(RedisEngine.Redis, "mirror.example/redis:valkey-8.1", true)]
    [InlineData(RedisEngine.Valkey, "redis@sha256:0123", true)]
    [InlineData(RedisEngine.Valkey, "redis/redis-stack-server:7.4.0-v3", true)]
    [InlineData(RedisEngine.Valkey, "mirror.example/redis/valkey:9.1.2", false)]
    [InlineData(RedisEngine.Valkey, "mirror.example/cache:1", false)]
    public async Task CheckImage_OfTheOtherEngine_IsRefused(RedisEngine engine, string image, bool isRefused)
    {
        var found = new Violations("cache");

        Engines.CheckImage(new RedisClusterArgs { Engine = engine, Image = image }, found);

        Assert.Equal(isRefused ? ["RI2020 Image"] : [], (await found.AllAsync()).Places());
    }

    [Theory]
    [InlineData("redis:8.12.0", true)]
    [InlineData("redis:8.10.1", false)]
    [InlineData(Images.Valkey, false)]
    public void TestServerOfBackups_OfANewRedis_MayHaveABusWithoutTls(string image, bool hasArguments) =>
        Assert.Equal(hasArguments, BackupPod.PlainBusArguments(image) is [_, "no"]);

    private static Violations Warnings(string image)
    {
        var found = new Violations("cache");
        ImageVersions.Check("Image", image, found);
        return found;
    }

    private static string Read(string path, [CallerFilePath] string here = "") =>
        File.ReadAllText(Path.GetFullPath(Path.Combine(here, "../../../..", path)));
}
