namespace Kubernetes.Tests.Changes;

/// <summary>Each update of an object removes what kubectl has added to it.</summary>
public sealed class KubectlAdditionsTests : ProjectFixture
{
    [LabFact]
    public async Task Up_RemovalChangesThePodTemplate_KeepsTheKeysUntilTheUserConsents()
    {
        Declare("");
        (await Project.UpAsync()).Succeeded();
        await Project.KubectlAsync("rollout", "restart", "statefulset", "q");
        await Project.ReplacePodsAsync("q-0");
        await Project.RedisAsync("q-0", "SET key kept");
        await Project.KubectlAsync("annotate", "statefulset", "q", "--overwrite", "pulumi.com/patchForce=false");

        (await Project.RunAsync("up", "--yes")).Failed("removes what kubectl has added", "restartedAt", "RI4671");

        var comment = Path.Combine(Project.Folder, "comment.md");
        var refused = (await Project.RunAsync("preview", "--markdown", comment)).Refused("RI4801");
        Assert.Contains(refused.Consent, await File.ReadAllTextAsync(comment));
        Assert.Equal("kept", await Project.RedisAsync("q-0", "GET key"));
        Declare($"allowDataLoss: {refused.Consent}");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("1 pod restarted");
    }

    [LabFact]
    public async Task Up_RemovalWouldOpenALoadBalancer_IsRefusedWithTheLineThatDeclaresIt()
    {
        const string Internal = "service.beta.kubernetes.io/azure-load-balancer-internal";
        Declare("service: { type: LoadBalancer }");
        (await Project.UpAsync()).Succeeded();
        await Project.KubectlAsync("annotate", "service", "q", $"{Internal}=true", "note=temporary");
        await Project.KubectlAsync(
            "patch", "service", "q", "-p", """{"spec":{"loadBalancerSourceRanges":["10.0.0.0/8"]}}""");
        (await Project.RunAsync("preview")).Succeeded();

        Declare("service: { type: LoadBalancer, clientAffinity: 1h }");
        var refusal = (await Project.UpAsync()).Failed("RI4913").Output;

        var line = refusal[refusal.IndexOf("annotations: {", StringComparison.Ordinal)..].Split('`')[0];
        Declare($"service: {{ type: LoadBalancer, clientAffinity: 1h, {line} }}");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("has added: metadata.annotations.note\n");
        var service = (await Project.GetAsync("Service", "q"))!;
        Assert.Null(service["metadata"]!["annotations"]!["note"]);
        Assert.Equal("true", (string?)service["metadata"]!["annotations"]![Internal]);
        Assert.Equal("10.0.0.0/8", (string?)service["spec"]!["loadBalancerSourceRanges"]![0]);
    }

    private void Declare(string more) => Project.WriteDeployment(
        "q", $"topology: standalone\nstorage: {{ ephemeral: {{}} }}\n{SmallDeployment.Small}\n{more}");
}
