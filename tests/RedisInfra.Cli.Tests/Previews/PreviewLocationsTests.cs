using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Previews;

namespace RedisInfra.Cli.Tests.Previews;

public class PreviewLocationsTests
{
    private const string Computed = "\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"";
    private const string WithSecret = """{ "namespace": "shop", "kubeconfig": "[secret]" }""";
    private const string Kubeconfig = """
        current-context: east
        contexts: [{ name: east, context: { cluster: east } }]
        clusters: [{ name: east, cluster: { server: "https://east.example.com" } }]
        """;

    [Theory]
    [InlineData("""{ "namespace": "shop", "context": "prod" }""", null, "prod, namespace shop")]
    [InlineData($$"""{ "namespace": {{Computed}}, "context": "prod" }""", null, "prod, namespace (unknown)")]
    [InlineData(Computed, null, "(unknown), namespace (unknown)")]
    [InlineData(WithSecret, null, "(hidden in a secret kubeconfig), namespace shop")]
    [InlineData("""{ "namespace": "shop", "context": "prod", "kubeconfig": "[secret]" }""", null,
        "prod, namespace shop")]
    [InlineData(WithSecret, Kubeconfig, "east, namespace shop")]
    public async Task In_ACreatedAndADeletedDeployment_NamesOnlyWhatIsKnown(
        string kubernetes, string? secretKubeconfig, string expected)
    {
        var json = JsonNode.Parse($$"""
            { "steps": [
              { "op": "create", "urn": "urn:pulumi:s::p::redisinfra:index:Preflight::a",
                "newState": { "inputs": { "kubernetes": {{kubernetes}} } } },
              { "op": "delete", "urn": "urn:pulumi:s::p::redisinfra:index:Preflight::b",
                "oldState": { "inputs": { "kubernetes": { "namespace": "old", "context": "west" } } } }
            ] }
            """)!;

        var locations = PreviewLocations.In(PreviewDocument.Read(json), secretKubeconfig);

        Assert.Equal(
            $"Kubernetes: context {expected}\nKubernetes: context west, namespace old",
            await Target.DescribeAsync(locations, default));
    }
}
