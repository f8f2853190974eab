using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Provider.Construction;

namespace RedisInfra.Provider.Tests.Construction;

public sealed class PackageSchemaTests
{
    private const string DownloadUrl = "github://api.github.com/example/redisinfra";

    private static readonly JsonNode s_schema = JsonNode.Parse(PackageSchema.Write(DownloadUrl))!;

    private static JsonObject Resources => s_schema["resources"]!.AsObject();

    [Fact]
    public void Resources_AreTheTopologiesAndTheBuildingBlocks()
    {
        Assert.Equal(
            [
                "NfsVolume", "RedisCluster", "RedisSentinel", "RedisStandalone", "RedisStatefulSet",
                "TwemproxyDeployment", "TwemproxyPool", "ZookeeperEnsemble",
            ],
            Resources.Select(resource => resource.Key["redisinfra:index:".Length..]).Order());
        Assert.All(Resources, resource => Assert.True((bool)resource.Value!["isComponent"]!));
    }

    [Fact]
    public void Properties_AreAllDocumented() => Assert.Empty(
        from type in Resources.Concat(s_schema["types"]!.AsObject())
        from part in (string[])["inputProperties", "properties"]
        from property in type.Value![part]?.AsObject() ?? []
        where string.IsNullOrEmpty((string?)property.Value!["description"])
        select $"{type.Key}.{property.Key}");

    [Fact]
    public void Package_TellsAnSdkWhichProviderToDownload()
    {
        Assert.Equal(DownloadUrl, (string?)s_schema["pluginDownloadURL"]);
        Assert.Equal(PackageRelease.Version, (string?)s_schema["version"]);
    }

    [Fact]
    public void Output_DocumentedAsASecret_IsMarkedAsOne() => Assert.All(
        Resources.SelectMany(resource => resource.Value!["properties"]!.AsObject()),
        output => Assert.Equal(
            $"{output.Value!["description"]}".Contains(" a secret"), output.Value["secret"] is not null));

    [Fact]
    public void Input_ThatIsRequired_NamesNoDefault() => Assert.Empty(
        from type in Resources.Concat(s_schema["types"]!.AsObject())
        let inputs = type.Value!["inputProperties"] ?? type.Value["properties"]
        from key in (type.Value!["requiredInputs"] ?? type.Value["required"])?.AsArray() ?? []
        where $"{inputs![(string)key!]?["description"]}".Contains("unless set")
        select $"{type.Key}.{key}");

    [Theory]
    [InlineData("RedisRetentionPolicy", """{"name":"Delete","value":"Delete",""")]
    [InlineData("RedisMaxMemoryPolicy", """{"name":"AllKeysLru","value":"allkeys-lru",""")]
    [InlineData("Disabled", """{"name":"None","value":"none"}""")]
    public void String_WithCertainWords_IsAnEnum(string type, string member) =>
        Assert.Contains(member, s_schema["types"]![$"redisinfra:index:{type}"]!["enum"]!.ToJsonString());

    [Theory]
    [InlineData("RedisCluster", "shards", """{"type":"integer","plain":true}""")]
    [InlineData("RedisCluster", "password", """{"type":"string","secret":true}""")]
    [InlineData("RedisCluster", "storage.claims.size", """{"type":"string"}""")]
    [InlineData("NfsVolume", "server", """{"type":"string"}""")]
    [InlineData("RedisCluster", "pod.pullSecrets", """{"type":"array","items":{"type":"string"}}""")]
    [InlineData("RedisCluster", "monitoring.disabledAlerts",
        """{"type":"array","items":{"type":"string"}}""")]
    [InlineData("RedisCluster", "monitoring.alertLabels",
        """{"type":"object","additionalProperties":{"type":"string"}}""")]
    [InlineData("RedisSentinel", "readService.annotations",
        """{"type":"object","additionalProperties":{"type":"string"}}""")]
    [InlineData("ZookeeperEnsemble", "serverServices.nodePorts",
        """{"type":"array","items":{"type":"integer","plain":true},"plain":true}""")]
    public void Input_HasTheKeyOfAStackFile_AndItsType(string component, string path, string expected)
    {
        var keys = path.Split('.');
        var input = keys.Skip(1).Aggregate(
            Resources[$"redisinfra:index:{component}"]!["inputProperties"]![keys[0]]!,
            (group, key) => s_schema["types"]![((string)group["$ref"]!)["#/types/".Length..]]!["properties"]![key]!)
            .DeepClone().AsObject();

        input.Remove("description");
        Assert.Equal(expected, input.ToJsonString());
    }
}
