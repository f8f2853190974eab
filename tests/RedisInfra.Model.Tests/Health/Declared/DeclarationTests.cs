using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Model.Tests.Health.Declared;

public sealed class DeclarationTests
{
    [Fact]
    public void WithoutServicesGivenUpBy_TargetLacksAServiceAndAWorkload_OnlyLeavesOutTheService()
    {
        var nodes = new DeclaredObject(Kinds.Service, "orders-nodes");
        var servers = new DeclaredObject(Kinds.StatefulSet, "orders");
        var last = new Declaration([new DeclaredObject(Kinds.Service, "orders"), nodes, servers]);

        var compared = last.WithoutServicesGivenUpBy(new Declaration([nodes]));

        Assert.Equal("Service orders-nodes, StatefulSet orders", string.Join(", ", compared.Objects));
    }
}
