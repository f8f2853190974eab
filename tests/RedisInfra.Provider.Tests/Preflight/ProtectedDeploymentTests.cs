using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Preflight;

/// <summary>The update that added Protect has failed, so the state still has the last check as unprotected.</summary>
public sealed class ProtectedDeploymentTests
{
    private static readonly Urn s_urn =
        new("urn:pulumi:dev::shop::redisinfra:index:HealthCheck::cache-last-check");
    private readonly FakeKubernetes _cluster = new();

    [Fact]
    public async Task Delete_LastCheck_IsRefusedWhileTheMarkIsProtected()
    {
        var annotations = new JsonObject { [ProtectedAnnotation.Key] = "true" };
        _cluster.Add("ConfigMap", "cache-mark")["metadata"]!["annotations"] = annotations;

        var refused = await Assert.ThrowsAsync<DiagnosticException>(DeleteAsync);
        Assert.StartsWith("RI4013 ", refused.Message);

        annotations.Clear();
        await DeleteAsync();
    }

    [Fact]
    public Task Delete_MarkIsGone_Succeeds() => DeleteAsync();

    private Task DeleteAsync()
    {
        var inputs = Bags.Declare(new Declaration([]), Bags.Deployment());
        return _cluster.Provider(new FakeEngine())
            .Delete(new DeleteRequest(s_urn, "cache", inputs, TimeSpan.Zero, inputs), default);
    }
}
