using System.Text.Json.Nodes;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed class TemplateEditsTests
{
    /// <summary>The manager that has created an object still owns a map when it has lost all of its entries.</summary>
    [Theory]
    [InlineData("""{ "f:memory": {} }""", """{ "memory": "2Gi" }""", false)]
    [InlineData("{}", """{ "memory": "2Gi" }""", true)]
    [InlineData("{}", """{ "memory": "1Gi" }""", false)]
    [InlineData("null", "null", true)]
    public void IsEdited_MemoryLimit_NeedsALostFieldAndAnotherValue(string owned, string limits, bool expected)
    {
        var spec = JsonNode.Parse("""
            { "containers": [{ "name": "redis", "resources": { "limits": { "memory": "1024Mi" } } }] }
            """)!.AsObject();
        var workload = JsonNode.Parse($$"""
            { "metadata": { "managedFields": [{ "fieldsV1": {
                "f:metadata": { "f:annotations": { "f:redisinfra.io/template": {} } },
                "f:spec": { "f:template": { "f:spec": { "f:containers": {
                  "k:{\"name\":\"redis\"}": { "f:name": {}, "f:resources": { "f:limits": {{owned}} } }
                } } } } } }] },
              "spec": { "template": { "spec": {
                "containers": [{ "name": "redis", "resources": { "limits": {{limits}} } }] } } } }
            """)!.AsObject();

        var declared = new DeclaredPod(new JsonObject(), new JsonObject(), spec);

        Assert.Equal(expected, TemplateEdits.IsEdited(declared, workload));
    }
}
