using RedisInfra.Cli.Takeover;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Tests.Takeover;

public class StackEntryTests
{
    [Fact]
    public void OtherSecrets_Always_LeavesOutTheSettingsThatFinishRemoves()
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader("""
            config:
              redis-infra:redis:
                orders:
                  passwordSecret: { name: old, key: password }
                  serviceAliases: [ old ]
                  tls: { secretName: certificate }
                  takeover: { tlsSecretName: old-ca }
                carts: { passwordSecret: { name: shared } }
            """));

        var entry = new StackEntry(new("", (YamlMappingNode)yaml.Documents[0].RootNode), "orders");

        Assert.Equal(["certificate", "shared"], entry.OtherSecrets());
        Assert.Equal(("old", "password"), entry.PasswordSecret);
    }
}
