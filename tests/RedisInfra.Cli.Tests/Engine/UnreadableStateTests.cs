using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class UnreadableStateTests
{
    [Fact]
    public void RequireReadable_EncryptedSpecOfANewerVersion_IsLeftToTheProvider() =>
        Assert.Null(Record.Exception(() => StateResource.RequireReadable(State("HealthCheck", "stopped"))));

    [Theory]
    [InlineData("HealthCheck", "colour")]
    [InlineData("ColourCheck", "stopped")]
    public void RequireReadable_UnknownInputOrType_NamesTheVersion(string type, string input)
    {
        var refusal = Assert.Throws<DiagnosticException>(() => StateResource.RequireReadable(State(type, input)));

        Assert.Matches("^RI5003 cache-check: .* Use RedisInfra 99.0.0 or newer", refusal.Message);
    }

    [Fact]
    public async Task From_OneDeploymentIsUnreadable_OnlyLeavesThatDeploymentOut()
    {
        var state = new StateDocument();
        state.AddServer("orders", kubeconfig: null);
        state.Add("redisinfra:index:RedisStandalone", "cache");
        state.Add("redisinfra:index:ColourCheck", "cache-check", "cache")["custom"] = true;

        var records = StackRecords.From(StateResource.AllIn(state.Json));

        Assert.Equal([records.Find("orders")], records.Deployments);
        Assert.StartsWith("RI5003 ", Assert.Throws<DiagnosticException>(() => records.Find("cache")).Message);
        var finding = Assert.Single((await DeploymentStatus.ReadAsync(records.All[1], default)).Health.Findings);
        Assert.Equal("RI5003 Unknown", $"{finding.Message.Code} {finding.Level}");
    }

    [Fact]
    public void From_UnreadableResourceOfNoKnownDeployment_IsRefused() => Assert.Throws<DiagnosticException>(
        () => StackRecords.From(StateResource.AllIn(State("ColourCheck", "stopped"))));

    private static JsonNode State(string type, string input) => JsonNode.Parse($$"""
        { "deployment": { "resources": [{
            "urn": "urn:pulumi:dev::shop::redisinfra:index:{{type}}::cache-check",
            "type": "redisinfra:index:{{type}}",
            "custom": true,
            "inputs": {
                "__writtenBy": "99.0.0",
                "{{input}}": true,
                "spec": { "{{PulumiSecret.Marker}}": "secret", "ciphertext": "v1:abc" } } }] } }
        """)!;
}
