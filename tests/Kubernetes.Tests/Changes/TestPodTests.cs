using RedisInfra.Components;
using static Kubernetes.Tests.Changes.Servers;

namespace Kubernetes.Tests.Changes;

/// <summary>
/// Mistakes that only a starting pod reveals are found in a trial pod, before the only server stops.
/// <see cref="RollbackTests"/> does the same for a mistake in redis.conf.
/// </summary>
public sealed class TestPodTests : ProjectFixture
{
    private const string FailingInitContainer = $$"""
        pod:
          initContainers:
            - name: fetch
              image: "{{Images.Redis}}"
              command: [ sh, -c, "exit 3" ]
              securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ ALL ] } }
        """;

    [LabFact]
    public async Task Up_NewPodWouldNotStart_LeavesTheServerRunning()
    {
        Declare(OldImage);
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("q-0", "SET key value");
        await AnotherPullPolicyStartsATestPodAsync();
        var starts = await Project.PodStartsAsync();

        // This image has no Redis, and its name tells no version.
        Declare($"image: {Images.RedisExporter}");
        (await Project.RunAsync("up", "--yes")).Failed("unknown: q: a test pod shows", "RI4813 ");
        Declare("image: docker.io/lab/missing:1");
        (await Project.UpAsync()).Failed("RI4813 ", "can't be pulled");
        Declare($"{OldImage}\n{FailingInitContainer}");
        (await Project.UpAsync()).Failed("RI4813 ");
        Assert.Equal(starts, await Project.PodStartsAsync());

        // The default image has a newer Redis, which passes the trial.
        Declare("");
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("value", await Project.RedisAsync("q-0", "GET key"));
        Assert.Equal(["q-0"], (await Project.PodsAsync()).Select(pod => pod.Name));
    }

    /// <summary>The nodes may have an image that its registry no longer has. The lab can always pull its images.
    /// </summary>
    private async Task AnotherPullPolicyStartsATestPodAsync()
    {
        Declare($"{OldImage}\npod: {{ pullPolicy: Always }}");
        (await Project.UpAsync()).Succeeded();

        var events = await Project.ListAsync("Event");
        Assert.Contains("q-trial", events.Select(entry => (string?)entry["involvedObject"]!["name"]));
    }

    private void Declare(string more) => Project.WriteDeployment("q", Standalone("128Mi", more));
}
