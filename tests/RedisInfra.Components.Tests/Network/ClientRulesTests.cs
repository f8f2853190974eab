using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Network;

public sealed class ClientRulesTests
{
    private static readonly RedisClientArgs s_pods = new() { Namespace = "shop" };

    [Fact]
    public async Task Check_EverythingWrong_SaysAllOfIt()
    {
        var found = new Violations("a component");

        ClientRules.Check(
            new RedisClusterArgs
            {
                NetworkPolicy = false,
                Clients =
                [
                    new RedisClientArgs { Cidr = "10.0.0.1", PodLabels = new() { ["app"] = "-" } },
                    new RedisClientArgs { Namespace = "My Shop", NamespaceLabels = new() { ["a b"] = "1" } },
                ],
                MetricsClients = [new RedisClientArgs { Cidr = "prometheus" }, new RedisClientArgs { Namespace = "*" }],
            },
            found);

        Snapshots.CheckText("clients-everything-wrong", string.Join('\n', await found.AllAsync()));
    }

    [Fact]
    public void Warn_ServiceForClientsThatAreNotDeclared_Warns()
    {
        Assert.Equal(["RI2052 Clients"], Warnings(RedisServiceType.LoadBalancer, s_pods).Places());

        Assert.Empty(Warnings(RedisServiceType.ClusterIP, s_pods));
        Assert.Empty(Warnings(RedisServiceType.NodePort));
        Assert.Empty(Warnings(RedisServiceType.NodePort, s_pods, new RedisClientArgs { Cidr = "10.0.0.0/8" }));
    }

    private static Violations Warnings(RedisServiceType service, params RedisClientArgs[] clients) =>
        ClientRules.Warn("RedisCluster \"cache\"", service, clients);
}
