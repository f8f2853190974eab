using System.Text;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class BusProtectionTests
{
    private const string Name = "cluster-bus-port-protected-mode";

    [Theory]
    [InlineData(0, Name, true)]
    [InlineData(65_520, Name, true)]
    [InlineData(200_000, Name, true)]
    [InlineData(200_000, "protected-mode", false)]
    [InlineData(0, $"{Name} isn't supported", false)]
    public void IsKnownTo_AtAnyOffset_FindsOnlyTheName(int offset, string text, bool isKnown)
    {
        using var executable = new MemoryStream([.. new byte[offset], .. Encoding.ASCII.GetBytes(text), 0]);

        Assert.Equal(isKnown, BusProtection.IsKnownTo(executable));
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(true, true, false)]
    [InlineData(false, false, false)]
    public void Protection_OnlyIfKnownAndWithoutTls_IsSwitchedOff(bool isKnown, bool hasTls, bool isOff)
    {
        var access = new MountedAccess("1", "1", "", "", ["plain"], "admin", null) { IsInternalTls = hasTls };
        var state = new ServerState("agent") { KnowsBusProtection = isKnown };

        var member = new ServerConfiguration("", access, state) { Kind = ServerKind.Cluster };

        Assert.Equal(isOff, member.Render().Contains($"{Name} no"));
        Assert.Equal(isOff, member.PortChanges(hasNewCertificates: false).ContainsKey(Name));
    }
}
