using static Kubernetes.Tests.Changes.Servers;

namespace Kubernetes.Tests.Changes;

/// <summary>A change that loses keys needs <c>allowDataLoss</c>.</summary>
public sealed class ConsentTests : ProjectFixture
{
    [LabFact]
    public async Task PlainPulumi_KeysWouldBeEvicted_NeedsConsentToExactlyThisChange()
    {
        const string Cache = "maxMemoryPolicy: allkeys-lru", SmallerCache = $"{Cache}\nmaxMemoryPercent: 10";
        await Project.UsePlainPulumiAsync();
        Project.WriteDeployment("q", Standalone("256Mi", Cache));
        (await Project.UpAsync()).Succeeded();
        await Project.FillAsync("q-0");

        Project.WriteDeployment("q", Standalone("256Mi", SmallerCache));
        var code = (await Project.RunAsync("up", "--yes")).Failed("RI4805 ", "would evict about").Consent;
        Assert.Equal("300", await Project.RedisAsync("q-0", "DBSIZE"));
        Project.WriteDeployment("q", Standalone("256Mi", $"{SmallerCache}\nallowDataLoss: {code}"));
        (await Project.UpAsync()).Succeeded();
        Assert.NotEqual("300", await Project.RedisAsync("q-0", "DBSIZE"));

        Project.WriteDeployment("q", Standalone("200Mi", $"{SmallerCache}\nallowDataLoss: {code}"));
        (await Project.UpAsync()).Failed("RI4805 ");
    }

    [LabFact]
    public async Task Up_OnlyCopyIsInItsPod_IsRefusedUnlessItIsACache()
    {
        Declare("64Mi", "");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("q-0", "SET key value");

        Declare("80Mi", "");
        (await Project.RunAsync("up", "--yes")).Refused("RI4801 ", "1 key (");
        Declare("80Mi", "allowDataLoss: always");
        (await Project.RunAsync("up", "--yes", "--fail-on", "data-loss")).Refused("data-loss: q: q-0 must restart");
        Assert.Equal("value", await Project.RedisAsync("q-0", "GET key"));
        (await Project.UpAsync()).Succeeded();

        void Declare(string memory, string more) => Project.WriteDeployment("q", $$"""
            topology: standalone
            storage: { ephemeral: {} }
            resources: { cpu: 10m, memory: {{memory}} }
            {{more}}
            """);
    }
}
