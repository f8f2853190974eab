namespace Lab.Tests.Rollout;

/// <summary>Restarts that no setting causes, of a server whose keys are only in its pod.</summary>
public sealed class TransformTests
{
    [LabFact]
    public async Task Up_TransformChangesThePods_IsAnnounced_AndLosesKeysOnlyWithConsent()
    {
        await using var project = await CliProject.CreateAsync();
        await TransformedProgram.UseInAsync(project);
        project.WriteDeployment("cache", """
            topology: standalone
            storage: { ephemeral: {} }
            persistence: { appendOnly: off, snapshots: false }
            resources: { cpu: 20m, memory: 64Mi }
            """);
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("cache-0", "SET key kept");

        // The preview refuses before anything is changed. Without a preview, the Rollout refuses with the same code.
        project.Environment[TransformedProgram.Variable] = "shop";
        (await project.RunAsync("up", "--yes", "--fail-on", "restart"))
            .Refused("RI4801 ", "1 key", "restart: cache: 1 pod restarts, because of tolerations");
        (await project.UpAsync()).Failed("RI4801 cache-0: ", "change-");

        // The pod has received neither the toleration nor this edit, so reverting them restarts nothing.
        await project.KubectlAsync("set", "resources", "statefulset/cache", "-c", "redis", "--limits", "memory=99Mi");
        project.Environment[TransformedProgram.Variable] = null;
        (await project.RunAsync("up", "--yes", "--fail-on", "restart,data-loss")).Succeeded();
        Assert.Equal("kept", await project.RedisAsync("cache-0", "GET key"));
        (await project.RunAsync("status")).Succeeded();

        project.Environment[TransformedProgram.Variable] = "shop";
        var consent = (await project.RunAsync("preview")).Refused("RI4801 ").Consent;
        project.Set("cache.allowDataLoss", $"[{consent}]");
        (await project.RunAsync("up", "--yes")).Succeeded().Says("data-loss: cache: ", "1 pod restarted");
        var pod = (await project.GetAsync("Pod", "cache-0"))!;
        Assert.Equal("shop", (string?)pod["spec"]!["tolerations"]![0]!["key"]);
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }
}
