using RedisInfra.Kubernetes;
using RedisInfra.StandIns.Plugins.Kubernetes;

namespace StandIns.Plugins.Tests.Kubernetes;

public sealed class ServerDefaultsTests
{
    private static readonly FieldConflict s_slip = new(".spec.volumeClaimTemplates", "kube-controller-manager");

    [Theory]
    [InlineData(".spec.replicas", "kube-controller-manager")]
    [InlineData(".spec.volumeClaimTemplates", "kubectl")]
    [InlineData(".spec.template", "somebody")]
    public void Explain_AnyRealConflict_IsNotTaken(string field, string manager)
    {
        Assert.False(ServerDefaults.Explain([new FieldConflict(field, manager)]));
        Assert.False(ServerDefaults.Explain([s_slip, new FieldConflict(field, manager)]));
    }

    [Fact]
    public void Explain_OnlyTheControllersClaimTemplates_IsTaken()
    {
        Assert.True(ServerDefaults.Explain([s_slip]));
        Assert.False(ServerDefaults.Explain([]));
    }
}
