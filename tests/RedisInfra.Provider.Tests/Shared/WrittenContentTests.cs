using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Shared;

/// <summary>An object that our provider writes is compared with the record in its annotation.</summary>
public sealed class WrittenContentTests
{
    private const string Password = "c2VjcmV0";

    [Fact]
    public void Evaluate_KeyIsRemovedAndPutBack_IsOnlyReportedMeanwhile()
    {
        var secret = Secret();
        Assert.Empty(Codes(secret));
        Assert.DoesNotContain(Password, secret["metadata"]!.ToJsonString());

        secret["data"]!.AsObject().Remove("password");
        Assert.Equal("RI4906", Assert.Single(Codes(secret)));
        secret.Remove("data");
        Assert.Equal("RI4906", Assert.Single(Codes(secret)));

        secret["data"] = Secret()["data"]!.DeepClone();
        SetOwner(secret, """{"f:data":{"f:host":{},"f:password":{}}}""");
        Assert.Empty(Codes(secret));
    }

    [Fact]
    public void Evaluate_PortIsRemoved_IsAnEdit()
    {
        var service = Service();

        service["spec"]!["ports"]!.AsArray().RemoveAt(0);

        Assert.Equal("RI4906", Assert.Single(Codes(service)));
    }

    [Theory]
    [InlineData("2026-01-01T10:00:00Z", "Its content was changed.")]
    [InlineData("2026-01-01T11:00:00Z", "Its content was changed by helm.")]
    [InlineData("2026-01-01T12:00:00Z", "Its content was changed by helm.")]
    public void Evaluate_HelmOwnsFields_IsOnlyNamedIfOurProviderHasNotWrittenSince(string helmTime, string expected)
    {
        var service = Service();

        service["spec"]!["ports"]!.AsArray().RemoveAt(0);
        service["metadata"]!["managedFields"] = JsonNode.Parse($$"""
            [ { "manager": "helm", "time": "{{helmTime}}", "fieldsV1": { "f:spec": { "f:ports": {} } } },
              { "manager": "redisinfra", "time": "2026-01-01T11:00:00Z", "fieldsV1": { "f:spec": { "f:type": {} } } } ]
            """);

        Assert.Equal(expected, Assert.Single(Messages(service)).Text);
    }

    [Fact]
    public void Evaluate_ServiceIsRestoredWithDefaults_IsOk()
    {
        var service = Service();

        service["spec"]!["sessionAffinity"] = "None";
        service["spec"]!["ports"]![0]!["protocol"] = "TCP";
        SetOwner(service, """{"f:metadata":{"f:labels":{".":{}}},"f:spec":{"f:sessionAffinity":{}}}""");

        Assert.Empty(Codes(service));
    }

    [Fact]
    public void Evaluate_FieldIsAdded_DoesNotPromiseARevert()
    {
        var service = Service();

        service["spec"]!["internalTrafficPolicy"] = "Local";
        SetOwner(service, """{"f:spec":{"f:internalTrafficPolicy":{}}}""");

        Assert.Equal("RI4913", Assert.Single(Codes(service)));
    }

    [Fact]
    public void Evaluate_PulumiHasAppliedTheServiceSince_IgnoresTheRecord()
    {
        var service = Service();

        service["spec"]!["ports"]![0]!["port"] = 6380;
        SetOwner(service, """{"f:spec":{"f:ports":{}}}""", DeclaredObject.FieldManager);

        Assert.Empty(Codes(service));
    }

    [Theory]
    [InlineData("no JSON")]
    [InlineData("{}")]
    public void IsEdited_RecordIsDamaged_IsTrueUntilTheNextWrite(string annotation)
    {
        var secret = Secret();

        secret["metadata"]!["annotations"]![WrittenContent.Annotation] = annotation;

        Assert.True(WrittenContent.IsEdited(secret));
        Assert.False(WrittenContent.IsEdited(WrittenContent.On(secret)));
    }

    [Fact]
    public void IsEdited_CopyUnderAnotherName_IsFalse()
    {
        var secret = Secret();

        secret["metadata"]!["name"] = "copy";
        secret.Remove("data");

        Assert.False(WrittenContent.IsEdited(secret));
    }

    private static JsonObject Secret() =>
        Write(Kinds.Secret, "data", new JsonObject { ["password"] = Password, ["host"] = "aG9zdA==" });

    private static JsonObject Service() =>
        Write(Kinds.Service, "spec", JsonNode.Parse("""{"ports":[{"port":6379},{"port":16379}]}""")!);

    private static JsonObject Write(string kind, string field, JsonNode content) =>
        WrittenContent.On(new KubeObjectRef("v1", kind, "prod", "cache").With(new JsonObject(), field, content));

    private static void SetOwner(JsonObject value, string fields, string manager = "kubectl")
    {
        var entry = new JsonObject { ["manager"] = manager, ["fieldsV1"] = JsonNode.Parse(fields) };
        value["metadata"]!["managedFields"] = new JsonArray(entry);
    }

    private static List<string> Codes(JsonObject value) => [.. Messages(value).Select(message => message.Code)];

    private static List<Diagnostic> Messages(JsonObject value)
    {
        var declaration = new Declaration([new DeclaredObject(value.Kind(), value.Name())]);
        var observation = new Observation(DateTimeOffset.UnixEpoch)
        {
            Objects = [ObservedModels.FromObject(value.Kind(), value)],
        };
        return [.. DeploymentHealth.Evaluate(declaration, observation).Findings.Select(found => found.Message)];
    }
}
