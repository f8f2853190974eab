using Kubernetes.Tests.Api;

namespace Kubernetes.Tests.Infrastructure;

/// <summary>The lab's NetworkPolicies, its load balancer, and its client outside of the cluster.</summary>
public sealed class LabNetworkTests(LabNetwork network) : IClassFixture<LabNetwork>
{
    private const string Server = """ "podSelector":{"matchLabels":{"role":"server"}} """;
    private const string Client = """ "podSelector":{"matchLabels":{"role":"client"}} """;
    private const string Other = """ "podSelector":{"matchLabels":{"role":"other"}} """;
    private const string Apps = """ "namespaceSelector":{"matchExpressions":[{"key":"team","operator":"Exists"}]} """;
    private const string AllOthers =
        "other:6379 other:6380 far-client:6379 far-client:6380 far-other:6379 far-other:6380";

    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(60);

    [LabTheory]
    [InlineData($$"""{ {{Server}},"ingress":[{"from":[{ {{Client}} }]}]}""", "client:6379 client:6380")]
    [InlineData(
        $$"""{ {{Server}},"ingress":[{"from":[{ {{Apps}} }]}]}""",
        "far-client:6379 far-client:6380 far-other:6379 far-other:6380")]
    [InlineData(
        $$"""{ {{Server}},"ingress":[{"from":[{ {{Apps}}, {{Client}} }],"ports":[{"port":"redis"}]}]}""",
        "far-client:6379")]
    [InlineData(
        $$"""{ {{Server}},"ingress":[{"from":[{ {{Apps}} }, { {{Client}} }],"ports":[{"port":6380}]}]}""",
        "client:6380 far-client:6380 far-other:6380")]
    [InlineData(
        $$"""{ {{Client}},"policyTypes":["Egress"],"egress":[{"to":[{ {{Server}} }],"ports":[{"port":6380}]}]}""",
        $"client:6380 {AllOthers}")]
    public async Task Policy_AllowsOnlyWhatItNames(string spec, string connections)
    {
        await ApplyPolicyAsync(spec);
        await network.OnlyConnectsAsync(connections);
    }

    [LabFact]
    public async Task Policy_ChangedAndRemoved_AppliesToNewConnections()
    {
        foreach (var port in new[] { 6379, 6380 })
        {
            await ApplyPolicyAsync(
                $$"""{ {{Server}},"ingress":[{"from":[{ {{Other}} }],"ports":[{"port":{{port}}}]}]}""");
            await network.OnlyConnectsAsync($"other:{port}");
        }

        await network.Client.DeleteAsync("networking.k8s.io/v1", "NetworkPolicy", null, "policy", null, default);
        await network.OnlyConnectsAsync($"client:6379 client:6380 {AllOthers}");
    }

    [LabFact]
    public async Task LoadBalancer_ReachedFromOutside_UnlikePodsAndClusterIps()
    {
        await ApplyBalancedAsync("first", "");
        var address = await WaitForAddressAsync("first");
        await WaitUntilReachedAsync(address, "80");
        await WaitUntilReachedAsync(address, "81");
        await WaitUntilReachedAsync(Lab.NodeAddress, await GetAsync("service/first", "{.spec.ports[0].nodePort}"));
        var unreachable = new[]
        {
            (await GetAsync("service/first", "{.spec.clusterIP}"), "80"),
            (await GetAsync("pod/far-other", "{.status.podIP}"), "6379"),
        };
        foreach (var (ip, port) in unreachable)
            Assert.Contains("Network is unreachable", (await ConnectFromOutsideAsync(ip, port)).Output);

        await ApplyBalancedAsync("second", $$""" "loadBalancerIP":"{{address}}", """);
        await network.Far.KubectlAsync("delete", "service/first");
        Assert.Equal(address, await WaitForAddressAsync("second"));
    }

    private Task ApplyPolicyAsync(string spec) => network.Client.ApplyAsync(
        Manifests.Parse($$"""
        {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"policy"},"spec":{{spec}}}
        """),
        null, default);

    private Task ApplyBalancedAsync(string name, string more) => network.Client.ApplyAsync(
        Manifests.Parse($$$"""
        {"apiVersion":"v1","kind":"Service","metadata":{"name":"{{{name}}}","namespace":"{{{network.Far.Name}}}"},
         "spec":{"type":"LoadBalancer",{{{more}}}"selector":{"role":"other"},"ports":[
          {"name":"a","port":80,"targetPort":6379,"protocol":"TCP"},
          {"name":"b","port":81,"targetPort":6380,"protocol":"TCP"}]}}
        """),
        null, default);

    private Task<string> GetAsync(string what, string path) =>
        network.Far.KubectlAsync("get", what, "-o", $"jsonpath={path}");

    private async Task<string> WaitForAddressAsync(string service)
    {
        using var deadline = new CancellationTokenSource(s_limit);
        string address;
        while ((address = await GetAsync($"service/{service}", "{.status.loadBalancer.ingress[0].ip}")) == "")
            await Task.Delay(100, deadline.Token);
        return address;
    }

    private static async Task WaitUntilReachedAsync(string address, string port)
    {
        using var deadline = new CancellationTokenSource(s_limit);
        while ((await ConnectFromOutsideAsync(address, port)).Exit != 0)
            await Task.Delay(100, deadline.Token);
    }

    private static Task<(int Exit, string Output)> ConnectFromOutsideAsync(string address, string port) =>
        Lab.RunOutsideAsync("timeout", "2", "bash", "-c", $"exec 3<> /dev/tcp/{address}/{port}");
}
