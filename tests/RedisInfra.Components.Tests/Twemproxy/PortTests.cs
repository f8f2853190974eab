using System.Collections;
using RedisInfra.Agent.Twemproxy.Planning;

namespace RedisInfra.Components.Tests.Twemproxy;

public sealed class PortTests
{
    private static readonly int[] s_ports = [80, 10080, 6377, 6378, 6379, 16379, 22222, 26379];
    private static readonly int[] s_podPorts = [10081, 10080, 16377, 16378, 6379, 16379, 12222, 26379];

    [Fact]
    public async Task Port_Any_IsOnTheService_AndLeadsToAPortThatThePodCanUse()
    {
        var args = Variants.Default();
        args.Pools =
            [.. s_ports.Select(port => new TwemproxyServerPoolArgs { Name = $"p{port}", Port = port, Shards = 1 })];

        var run = await ProxyRun.OfAsync(args);

        var service = ProxyRun.List(ProxyRun.Map(run.Mocks.InputsOf("cache-service")["spec"])["ports"]);
        var container = ProxyRun.List(ProxyRun.PodOf(run, "cache-proxy")["containers"]).Single();
        var ingress = ProxyRun.List(ProxyRun.Map(run.Mocks.InputsOf("cache-proxy-policy")["spec"])["ingress"]);
        Assert.Equal(s_ports, Numbers(service, "port"));
        Assert.Equal(s_podPorts, Numbers(service, "targetPort"));
        Assert.Equal(s_podPorts.Append(22222), Numbers(ProxyRun.List(container["ports"]), "containerPort"));
        Assert.Equal(s_podPorts, Numbers(ProxyRun.List(ingress[0]["ports"]), "port"));
        Assert.Equal(s_podPorts, ProxyPool.Parse(ProxyRun.ConfigOf(run)).Select(pool => pool.Port));
    }

    private static IEnumerable<int> Numbers(List<IDictionary> ports, string key) =>
        ports.Select(port => (int)(double)port[key]!);
}
