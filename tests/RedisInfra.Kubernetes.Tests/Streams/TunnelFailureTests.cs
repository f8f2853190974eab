using System.Net;
using k8s.Models;

namespace RedisInfra.Kubernetes.Tests.Streams;

public sealed class TunnelFailureTests
{
    [Theory]
    [InlineData(500, "Running", "the API server can't reach node node-b, on which the pod runs")]
    [InlineData(503, null, "the API server can't reach the pod's node")]
    [InlineData(500, "Pending", "it is Pending on node node-b")]
    [InlineData(403, null, "RBAC permission to get and create pods/portforward")]
    [InlineData(400, null, "refuses to open a tunnel")]
    public void Describe_RefusedHandshake_NamesTheCause(int status, string? phase, string expected)
    {
        var pod = phase is null ? null : new V1Pod
        {
            Spec = new V1PodSpec { NodeName = "node-b" },
            Status = new V1PodStatus { Phase = phase },
        };

        var text = TunnelFailure.Describe((HttpStatusCode)status, pod, "status code '101' was expected");

        Assert.Contains(expected, text);
        Assert.DoesNotContain("101", text);
        Assert.Equal(status == 403, text.Contains("permission", StringComparison.Ordinal));
    }
}
