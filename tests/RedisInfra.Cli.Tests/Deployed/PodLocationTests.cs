using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Tests.Security;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Deployed;

/// <summary>status and repair connect in no other way.</summary>
public sealed class PodLocationTests
{
    [Fact]
    public async Task Connect_AnotherClusterThanTheRecordedOne_Refused()
    {
        using var server = new ApiServer();
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        PodLocation Recorded(string identity)
        {
            var kubernetes = new JsonObject { ["namespace"] = "default", ["kubeconfig"] = server.Kubeconfig };
            var resource = new StateResource("urn", "type", "", new JsonObject { ["kubernetes"] = kubernetes });
            resource.SetIdentity(identity);
            return PodLocation.Read(resource.Inputs["kubernetes"])!;
        }

        await using var client = await Recorded("the-identity").ConnectAsync(deadline.Token);
        var refused = await Assert.ThrowsAsync<UnreachableException>(
            () => Recorded("another").ConnectAsync(deadline.Token));

        Assert.StartsWith("RI4010", refused.Message);
    }
}
