using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Tests.Shared;

/// <summary>A service mesh may put its container before ours.</summary>
public sealed class ServerContainerTests
{
    [Theory]
    [InlineData("linkerd-proxy", "redis")]
    [InlineData("haproxy", "redis")]
    [InlineData("istio-proxy", "sentinel")]
    [InlineData("istio-proxy", "haproxy")]
    [InlineData("haproxy", "nutcracker")]
    [InlineData("istio-proxy", "zookeeper")]
    public void Read_SidecarInFirstPlace_FindsTheServerByName(string sidecar, string server)
    {
        var pod = Pod((sidecar, false), (server, true));

        Assert.Equal((server, true, true), (pod.ServerContainer(), pod.IsServerRunning(), pod.IsServerReady()));
    }

    [Fact]
    public void Read_OnlyTheSidecarRuns_DoesntRun() =>
        Assert.False(Pod(("istio-proxy", true), ("redis", false)).IsServerRunning());

    [Fact]
    public void Read_NoContainerOfOurs_NamesNone_AndMayRunAServer()
    {
        var pod = Pod(("renamed", true));

        Assert.Equal(("", true, false), (pod.ServerContainer(), pod.IsServerRunning(), pod.IsServerReady()));
    }

    private static V1Pod Pod(params (string Name, bool Runs)[] containers) => new JsonObject
    {
        ["spec"] = new JsonObject
        {
            ["containers"] = new JsonArray([.. containers.Select(one => new JsonObject { ["name"] = one.Name })]),
        },
        ["status"] = new JsonObject
        {
            ["conditions"] = new JsonArray(new JsonObject { ["type"] = "Ready", ["status"] = "True" }),
            ["containerStatuses"] = new JsonArray(
            [
                .. containers.Select(one => new JsonObject
                {
                    ["name"] = one.Name,
                    ["state"] = new JsonObject { [one.Runs ? "running" : "waiting"] = new JsonObject() },
                }),
            ]),
        },
    }.As<V1Pod>();
}
