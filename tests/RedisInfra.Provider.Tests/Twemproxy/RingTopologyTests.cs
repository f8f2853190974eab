using Pulumi.Experimental.Provider;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Twemproxy;

public sealed class RingTopologyTests
{
    [Fact]
    public async Task Create_ShardHasNoPod_IsRefused()
    {
        var provider = new FakeKubernetes().Provider(new());
        var inputs = TopologyBags.ForKind("twemproxy");
        var request = new CreateRequest(TopologyBags.Topology, inputs, TimeSpan.Zero, preview: false);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => provider.Create(request, default));

        Assert.Matches("^RI3540 .*cache-0 can't be reached", refusal.Message);
    }
}
