using System.Text.Json.Nodes;
using RedisInfra.Cli.Engine;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class PulumiSdkTests
{
    private const string OfStandIns = """{ "standIn": "true" }""";
    private const string OfOfficial = "{}";

    [Theory]
    [InlineData("official", OfStandIns, "Set PulumiSdk=stand-ins to go on as before")]
    [InlineData("stand-ins", OfOfficial, "It was deployed with the official Pulumi")]
    public void RequireSame_TheOtherSdkHasDeployed_RefusesUnlessRequested(string sdk, string inputs, string text)
    {
        var refused = Assert.Throws<DiagnosticException>(
            () => new PulumiSdk(sdk, IsRequested: false).RequireSameAsIn(StateWith(inputs)));

        Assert.Contains("RI6011", refused.Message);
        Assert.Contains(text, refused.Message);
        new PulumiSdk(sdk, IsRequested: true).RequireSameAsIn(StateWith(inputs));
    }

    [Theory]
    [InlineData("official", OfOfficial)]
    [InlineData("stand-ins", OfStandIns)]
    public void RequireSame_TheSameSdkOrANewStack_Passes(string sdk, string inputs)
    {
        new PulumiSdk(sdk, IsRequested: false).RequireSameAsIn(StateWith(inputs));
        new PulumiSdk(sdk, IsRequested: false).RequireSameAsIn(new JsonObject());
    }

    [Theory]
    [InlineData("stand-ins", false, "kind-kind", false)]
    [InlineData("stand-ins", false, "production", true)]
    [InlineData("stand-ins", true, "production", false)]
    [InlineData("official", false, "production", false)]
    public void RequireFit_RemoteCluster_IsOnlyRefusedAfterAFallback(
        string sdk, bool isRequested, string name, bool isRefused)
    {
        var context = new KubeContext(name, "default", "https://127.0.0.1:6443");

        var refusal = Record.Exception(() => new PulumiSdk(sdk, isRequested).RequireFitFor(context));

        Assert.Equal(isRefused, refusal is DiagnosticException);
    }

    private static JsonNode StateWith(string inputs) => JsonNode.Parse($$"""
        { "deployment": { "resources": [{ "urn": "a", "type": "pulumi:providers:kubernetes", "inputs": {{inputs}} }] } }
        """)!;
}
