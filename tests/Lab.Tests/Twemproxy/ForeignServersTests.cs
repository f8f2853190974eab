using Lab.Tests.Rollout;
using Pulumi;
using RedisInfra.Components;

namespace Lab.Tests.Twemproxy;

/// <summary>
/// A TwemproxyDeployment in front of plain servers with requirepass. It inherits an explicit Kubernetes provider from
/// the program's own component.
/// </summary>
public sealed class ForeignServersTests : ProjectFixture
{
    /// <summary>
    /// The environment variable with "NAMESPACE SERVERS PASSWORD CONSENT". It makes Pulumi run this program.
    /// </summary>
    internal const string Variable = "TEST_FOREIGN_SERVERS";

    private const string Password = "short";
    private const int Keys = 200;

    [LabFact]
    public async Task Up_PlainServers_AreServed_AndAnotherListNeedsConsent()
    {
        await StartServersAsync();
        await TransformedProgram.UseInAsync(Project);
        Project.WriteDeployments("{}");
        Project.Environment[Variable] = $"{Project.Namespace} 2 {Password}";
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await using var client = await Project.ConnectAsync("cache", 22121);
        await client.WriteAsync("key", Keys, Poll.Healing);
        (await Project.RunAsync("status")).Succeeded();

        Project.Environment[Variable] = $"{Project.Namespace} 3 {Password}";
        var refusal = (await Project.RunAsync("up", "--yes")).Refused("RI3461", "% of the keys", "both rings serve");
        await client.HasAllAsync("key", Keys);
        Project.Environment[Variable] += $" {refusal.Consent}";
        (await Project.RunAsync("up", "--yes")).Succeeded();

        await using var rolled = await Project.ConnectAsync("cache", 22121);
        await rolled.WriteAsync("key", Keys, Poll.Healing);
        var keysOfThird = await Project.KubectlAsync(
            "exec", "plain-2", "--", "redis-cli", "--no-auth-warning", "-a", Password, "DBSIZE");
        Assert.Equal(190, int.Parse(keysOfThird)); // Similar keys lie close together on this ring.
        (await Project.RunAsync("status")).Succeeded();

        await FailsWithAWrongPasswordAsync();
        await Project.KubectlAsync("scale", "statefulset/plain", "--replicas=2");
        await Poll.UntilAsync(async () => await Project.UidAsync("plain-2") == "", Poll.Healing, () => "plain-2 to go");
        (await Project.RunAsync("status")).Failed("can't use server2 (no answer)");
    }

    internal static Task<int> RunProgramAsync(string[] words) => Deployment.RunAsync(() =>
    {
        var kubeconfig = Output.CreateSecret(File.ReadAllText(Environment.GetEnvironmentVariable("KUBECONFIG")!));
        var provider = new Pulumi.Kubernetes.Provider("lab", new() { KubeConfig = kubeconfig, Context = Lab.Context });
        var shop = new ComponentResource("shop:index:Shop", "shop", new() { Providers = { provider } });
        var servers = Enumerable.Range(0, int.Parse(words[1]))
            .ToDictionary(
                number => $"server{number}", number => $"plain-{number}.plain.{words[0]}.svc.cluster.local:6379");
        var args = new TwemproxyDeploymentArgs
        {
            Servers = servers,
            Password = words[2],
            Clients = { new() { Cidr = "10.250.0.0/24" } },
            AllowDataLoss = [.. words[3..]],
            Proxy = { Image = Lab.TwemproxyImage, Resources = { Cpu = "20m" } },
        };
        _ = new TwemproxyDeployment("cache", args, new() { Parent = shop });
    });

    private async Task FailsWithAWrongPasswordAsync()
    {
        Project.Environment[Variable] = $"{Project.Namespace} 3 wrong";
        (await Project.UpAsync()).Failed("refuses the password");
        Project.Environment[Variable] = $"{Project.Namespace} 3 {Password}";
        (await Project.UpAsync()).Succeeded();

        await using var client = await Project.ConnectAsync("cache", 22121);
        await client.HasAllAsync("key", Keys);
    }

    private async Task StartServersAsync()
    {
        await Project.ApplyAsync($$"""
            apiVersion: v1
            kind: Service
            metadata: { name: plain }
            spec: { clusterIP: None, selector: { app: plain }, ports: [{ port: 6379 }] }
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: plain }
            spec:
              serviceName: plain
              replicas: 3
              podManagementPolicy: Parallel
              selector: { matchLabels: { app: plain } }
              template:
                metadata: { labels: { app: plain } }
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: redis
                      image: {{Lab.OldRedisImage}}
                      command: [redis-server, --requirepass, {{Password}}, --save, ""]
            """);
        await Project.WaitUntilReadyAsync("plain-0", "plain-1", "plain-2");
    }
}
