using static Kubernetes.Tests.Versions.FourTopologies;

namespace Kubernetes.Tests.Versions;

/// <summary>The fault and the change of <see cref="Overview.OverviewTests"/>, with Valkey instead of Redis.</summary>
public sealed class ValkeyTests : ProjectFixture
{
    private const string AppRules = "~app:* &app.* +@read +@write +@connection -@dangerous -@scripting";
    private const string ClusterRules = "+cluster|nodes +cluster|slots +cluster|shards";

    [LabFact]
    public async Task AllTopologies_LoseAPodAndAreChanged_LoseNoWrite()
    {
        Project.WriteDeployments(Stack(Settings));
        (await Project.UpAsync()).Succeeded();
        await using var applications = await Applications.InsideAsync(Project, Connections);
        await applications.GoOnAsync();

        var clusterMaster = (await new LiveCluster(Project, "cluster").ShardAsync(0)).Master;
        await Project.ReplacePodsAsync([clusterMaster, .. Names.Where(name => name != "cluster").Select(FirstPod)]);
        await applications.GoOnAsync();
        await Project.WaitUntilHealthyAsync();

        Project.WriteDeployments(Stack(Settings, isGrown: true));
        (await Project.UpAsync()).Succeeded();
        await applications.GoOnAsync();

        await applications.HaveLostNothingAsync();
        foreach (var name in Names)
            await Project.HasKeysInMetricsAsync(name, FirstPod(name));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private static string Settings(string name)
    {
        const string Common = "engine: valkey\ntls: {}\nmonitoring: {}";
        if (name == "twemproxy")
            return Common;

        var rules = name == "cluster" ? $"{AppRules} {ClusterRules}" : AppRules;
        return $"{Common}\ndefaultUser: false\nusers: [ {{ name: app, rules: \"{rules}\" }} ]";
    }
}
