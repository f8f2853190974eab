using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
using static RedisInfra.Model.Tests.Takeover.ProxiedSource;

namespace RedisInfra.Model.Tests.Takeover.Planning;

public class ClientReportTests
{
    [Fact]
    public void Plan_AnAdmittedClientOfAnAlias_AndInfrastructure_NamesNoClient()
    {
        ClientConnection[] infrastructure =
        [
            From("127.0.0.1", "ping"), From(ServerIp, "info"), From("10.9.0.1") with { Flags = "S" },
            From("10.9.0.2", "publish") with { Name = "sentinel-0a1b2c3d-cmd" },
            From("10.9.0.3") with { Name = "redis_exporter" }, From("10.9.0.4") with { User = "redisinfra-admin" },
            From("10.9.0.5", "NULL") with { AgeSeconds = 0 },
        ];

        var plan = new ProxiedSource
        {
            AtMaster = [From(WebIp), .. infrastructure],
            AtSentinel = [From(ProxyIp, "ping"), .. infrastructure],
        }.Plan();

        Assert.Empty(plan.Refusals);
        Assert.Empty(plan.Unchecked);
        Assert.DoesNotMatch(@"web-1|10\.9|127|shop/old-0|EVALSHA", string.Concat(plan.Warnings));
    }

    [Fact]
    public void Plan_AnotherMasterName_IsRefused() =>
        Refuses(new() { Target = { MasterName = "new" } }, "set masterName to old");

    [Fact]
    public void Plan_TlsWithAGeneratedCa_IsRefused() =>
        Refuses(new() { IsTls = true, Target = { HasOwnCa = true } }, "trust a new CA");

    [Fact]
    public void Plan_AClientInAnotherNamespace_IsRefused() =>
        Refuses(new() { Web = WebIn("far", "HOST=master.shop") }, "would block far/web-1");

    [Fact]
    public void Plan_AClientWithoutTheDeclaredLabels_IsRefused() =>
        Refuses(new() { AtMaster = [From(OAuthIp)] }, "would block shop/oauth2-proxy-0");

    [Fact]
    public void Plan_AClientBehindTheProxy_IsFoundByItsVariables()
    {
        var source = new ProxiedSource
        {
            Alias = "haproxy",
            Web = WebIn("far", "URL=redis://haproxy.shop.svc"),
            AtMaster = [From(ProxyIp)],
        };

        Warns(source, "would block far/web-1");
        Warns(source, "which clients are behind shop/old-haproxy-0");
    }

    [Fact]
    public void Plan_AClientBehindASidecar_Warns() =>
        Warns(new() { AtMaster = [From("127.0.0.6")] }, "which clients are behind 127.0.0.6");

    [Fact]
    public void Plan_AnAddressWithoutAPod_WarnsUnlessACidrHasIt()
    {
        var source = new ProxiedSource { AtMaster = [From("192.168.0.9")] };
        Warns(source, "may block the clients at 192.168.0.9");

        source.Target.Admission = new([], ["192.168.0.0/24"]);
        Assert.DoesNotContain("may block", string.Concat(source.Plan().Warnings));
    }

    [Theory]
    [InlineData("SENTINEL_HOST=nodes", "the headless Service nodes")]
    [InlineData("app --seeds other:1,nodes:26379", "the headless Service nodes")]
    [InlineData("redis-cli -h nodes", "the headless Service nodes")]
    [InlineData("URL=redis://:secret@old-0.nodes.shop.svc.cluster.local/0", "the address of the pod old-0")]
    [InlineData("REDIS=10.96.0.1", "the Service announce-0")]
    public void Plan_APodWithAnOldAddress_IsRefusedIfItIsConnected(string setting, string address)
    {
        Refuses(new() { Web = WebIn("shop", setting) }, $"shop/web-1 must stop using {address}");
        Warns(new() { Web = WebIn("shop", setting), AtMaster = [] }, $"shop/web-1 name {address}");
    }

    [Theory]
    [InlineData("shop", "DRIVER=nodes")]
    [InlineData("shop", "HOST=nodes://elsewhere")]
    [InlineData("shop", "HOST=nodes.other.svc")]
    [InlineData("far", "HOST=nodes")]
    public void Plan_AWordThatIsNoAddressOfTheSource_IsIgnored(string @namespace, string setting) => Warns(
        new() { Web = WebIn(@namespace, setting), Target = { Admission = null } }, "isn't known which address");

    [Fact]
    public void Plan_ConnectionsThatNoAliasExplains_AreRefused()
    {
        var web = WebIn("shop", "");

        Refuses(new() { AtSentinel = [From(WebIp, "subscribe")] }, "leads to the old Sentinels");
        Refuses(new() { Web = web, Alias = "haproxy" }, "shop/web-1 must use a new address");
        Warns(new() { Web = web, Alias = "sentinels" }, "isn't known which address");
    }

    [Fact]
    public void Plan_AUserThatIsNotDeclared_IsRefused()
    {
        var app = From(WebIp) with { User = "app" };

        Refuses(new() { AtMaster = [app] }, "shop/web-1 can't sign in as app");
        Refuses(new() { AtSentinel = [app] }, "sentinelUsers");
        Refuses(new() { Target = { Logins = [] } }, "defaultUser");
    }

    [Fact]
    public void Plan_WhatCannotBeRead_IsUnchecked()
    {
        var byLabels = new ClientAdmission([new(Label("team", "a"), Label("app", "web"))], []);
        var permissions = new Dictionary<string, CommandPermissions> { ["app"] = CommandPermissions.Parse("+get") };

        IsUnchecked(new() { AtMaster = null }, "CLIENT LIST");
        IsUnchecked(new() { AtMaster = [From("10.9.0.1")], HasAllPods = false }, "pods of all namespaces");
        IsUnchecked(new() { Target = { Admission = byLabels } }, "list namespaces");
        IsUnchecked(new() { Target = { Permissions = permissions } }, "ACL LIST");
    }

    [Theory]
    [InlineData("+@all -@admin", "config|get", false)]
    [InlineData("allcommands -@admin +CONFIG", "config|get", true)]
    [InlineData("+config -config|get", "config|get", false)]
    [InlineData("+config|set", "config|get", false)]
    [InlineData("+config|set", "config", true)]
    [InlineData("(~a:* +@admin) -@all", "config|get", true)]
    [InlineData("~*", "config|get", false)]
    public void Allows_Rules_TheLastMatchOfAnySelectorDecides(string rules, string command, bool expected) =>
        Assert.Equal(expected, CommandPermissions.Parse(rules).Allows(command, ["admin"]));

    private static void Refuses(ProxiedSource source, string text)
    {
        Assert.Matches($"^RI8009 .*{text}", $"{Assert.Single(source.Plan().Refusals)}");
        Warns(source, text, allowClientChanges: true);
    }

    private static void Warns(ProxiedSource source, string text, bool allowClientChanges = false)
    {
        var plan = source.Plan(allowClientChanges);
        Assert.Empty(plan.Refusals);
        Assert.Contains(plan.Warnings, warning => warning.Contains(text));
    }

    private static void IsUnchecked(ProxiedSource source, string reason)
    {
        var plan = source.Plan();
        Assert.Empty(plan.Refusals);
        Assert.Contains(reason, Assert.Single(plan.Unchecked).Why);
    }
}
