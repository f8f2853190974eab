using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Api;

public sealed class KubeModelsTests
{
    [Fact]
    public void As_PortsAsNamesAndNumbers_ReadsBoth()
    {
        var service = Read<V1Service>("""
            { "spec": { "clusterIP": "None", "ports": [ { "targetPort": "redis" }, { "targetPort": 6379 } ] } }
            """);

        Assert.Equal(["redis", "6379"], service.Spec.Ports.Select(port => port.TargetPort.Value));
        Assert.Equal("None", service.Spec.ClusterIP);
    }

    [Theory]
    [InlineData("250m", 0.25)]
    [InlineData("2", 2)]
    [InlineData("1536Mi", 1610612736)]
    [InlineData("1.5Gi", 1610612736)]
    [InlineData("5G", 5e9)]
    [InlineData("1e3", 1000)]
    [InlineData("268435457", 268435457)]
    public void As_Quantity_IsExact(string text, double amount)
    {
        var resources = Read<V1ResourceRequirements>($$"""{ "limits": { "x": "{{text}}" } }""");

        Assert.Equal((decimal)amount, resources.Limits["x"].ToDecimal());
    }

    [Theory]
    [InlineData("1Gi")]
    [InlineData("1536Mi")]
    [InlineData("5G")]
    [InlineData("1500M")]
    [InlineData("1073741825")]
    public void As_QuantityOfTheApiServer_KeepsItsSpelling(string text) => Assert.Equal(
        text, Read<V1ResourceRequirements>($$"""{ "limits": { "x": "{{text}}" } }""").Limits["x"].ToString());

    [Fact]
    public void As_Secret_DecodesItsData() => Assert.Equal(
        new Dictionary<string, string> { ["Key"] = "é", ["empty"] = "" },
        Read<V1Secret>("""{ "data": { "Key": "w6k=", "empty": null } }""").Strings());

    [Fact]
    public void As_Timestamps_AreUtc()
    {
        var entry = Read<Corev1Event>("""{ "lastTimestamp": null, "eventTime": "2026-01-01T10:00:00.500000Z" }""");

        Assert.Equal(new DateTime(2026, 1, 1, 10, 0, 0, 500, DateTimeKind.Utc), entry.LastSeen());
        Assert.Equal(DateTimeKind.Utc, entry.LastSeen().Kind);
    }

    [Fact]
    public void As_PodWithOnlyFieldsOfANewerServer_HasEmptyParts()
    {
        var pod = Read<V1Pod>("""{ "spec": { "future": [ 1 ] } }""");

        Assert.Empty(PodDiagnosis.Diagnose(pod, []));
        Assert.Empty(MountedVolumes.PvcNames(pod));
        Assert.False(PodDiagnosis.WasReady(pod));
        Assert.Equal("", PodAgent.From(pod).Container);
    }

    [Theory]
    [InlineData("""{ "spec": { "volumes": "hidden" } }""")]
    [InlineData("""{ "metadata": { "deletionTimestamp": "hidden" } }""")]
    [InlineData("""{ "spec": { "overhead": { "memory": "1hidden" } } }""")]
    public void As_FieldThatDoesNotFit_ThrowsWithoutItsValue(string json)
    {
        var exception = Assert.Throws<KubeException>(() => Read<V1Pod>(json));

        Assert.False(exception.IsNotFound || exception.IsForbidden);
        Assert.DoesNotContain("hidden", exception.ToString());
    }

    [Fact]
    public void TypeOf_CoreAndOtherGroups_GivesTheApiVersion()
    {
        Assert.Equal(("v1", "Event"), KubeModels.TypeOf<Corev1Event>());
        Assert.Equal(("apps/v1", "StatefulSet"), KubeModels.TypeOf<V1StatefulSet>());
    }

    private static T Read<T>(string json) where T : class => JsonNode.Parse(json)!.As<T>();
}
