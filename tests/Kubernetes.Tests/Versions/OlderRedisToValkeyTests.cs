using static Kubernetes.Tests.Versions.FourTopologies;

namespace Kubernetes.Tests.Versions;

/// <summary>The steps of docs/how-to/valkey.md for a Redis whose files Valkey can read.</summary>
public sealed class OlderRedisToValkeyTests : ProjectFixture
{
    private const string Valkey = "engine: valkey";

    [LabFact]
    public async Task Up_AllTopologies_LosesNoWrite_AndRefusesTheWayBack()
    {
        Project.WriteDeployments(Stack(Redis));
        (await Project.UpAsync()).Succeeded();
        foreach (var name in Names)
            await Project.WriteTypedKeysAsync(FirstPod(name));
        await using var applications = await Applications.InsideAsync(Project, Connections);
        await applications.GoOnAsync();

        Project.WriteDeployments(Stack(_ => Valkey));
        var preview = (await Project.RunAsync("preview")).Succeeded().Output;
        foreach (var name in Names)
            Assert.Matches($"{name}.*Redis {RedisVersion(name)} becomes Valkey 9.1.*can't be rolled back", preview);
        (await Project.UpAsync()).Succeeded();
        await applications.GoOnAsync();

        await applications.HaveLostNothingAsync();
        Assert.DoesNotContain("lab/redis", await Project.KubectlAsync("get", "pods", "-o", "jsonpath={..image}"));
        foreach (var pod in Names.Select(FirstPod))
        {
            Assert.Contains("valkey_version:9.1", await Project.RedisAsync(pod, "INFO server"));
            await Project.HasTypedKeysAsync(pod);
        }

        await WayBackIsRefusedAsync();
    }

    /// <summary>Pulumi stops at the first refusal, so each deployment is tried alone.</summary>
    private async Task WayBackIsRefusedAsync()
    {
        var starts = await Project.PodStartsAsync();
        foreach (var reverted in Names)
        {
            Project.WriteDeployments(Stack(name => name == reverted ? Redis(name) : Valkey));
            (await Project.RunAsync("up", "--yes")).Refused("RI4807 ", "Keep Valkey 9.1");
        }

        Assert.Equal(starts, await Project.PodStartsAsync());
    }

    private static string RedisVersion(string name) => name is "standalone" or "sentinel" ? "7.2" : "7.0";

    private static string Redis(string name) =>
        RedisVersion(name) == "7.0" ? $"image: {Lab.OldRedisImage}" : "image: docker.io/lab/redis:7.2";
}
