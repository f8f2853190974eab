using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Kubernetes.Tests.Preflight;
using RedisInfra.Cli.Common;
using RedisInfra.Provider.Security;
using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Changes;

/// <summary>Three deployments with TLS and backups, which only the supplied pipeline and its Role change.</summary>
public sealed class Drill : ProjectFixture
{
    private static readonly TimeSpan s_validity = TimeSpan.FromDays(90);

    private readonly KeyPair _ca =
        CertificateMaker.CreateCa("Company", TimeProvider.System.GetUtcNow().AddDays(-2), s_validity);

    private RestrictedUser? _pipeline;

    /// <summary>The deployments, each with the name of its topology.</summary>
    internal Settings[] Deployments { get; } = [new("standalone"), new("sentinel"), new("cluster")];

    /// <summary>Writes the stack file, and runs the command of the workflow.</summary>
    internal async Task<CliResult> DeployAsync()
    {
        Project.WriteDeployments(Deployments.Select(settings => (settings.Name, LinesOf(settings))));
        var stack = await File.ReadAllTextAsync(Project.StackFile);
        await File.WriteAllTextAsync(
            Project.StackFile, stack.Replace($"context: {Lab.Context}", $"context: {RestrictedUser.Context}"));
        var command = Find(".github/workflows/deploy.yml", "dotnet redisinfra (.*)");
        return await Project.RunAsync(command.Replace(" --stack \"$STACK\"", ""));
    }

    /// <summary>A new client for each of a deployment's servers.</summary>
    internal async Task<ProxyClient[]> ConnectAsync(string name)
    {
        var password = await Project.SecretAsync($"{name}-auth", "password");
        var tls = TlsSettings.FromSecret(new Dictionary<string, string> { ["ca.crt"] = _ca.Certificate });
        var pods = await Project.PodsAsync(CliProject.MemberLabels(name));
        return [.. pods.Select(pod => new ProxyClient(pod.Address, 6380, password) { Tls = (tls, name) })];
    }

    /// <summary>Does the work of the company's CA, whose certificates have been valid since yesterday.</summary>
    internal Task IssueCertificateAsync(Settings settings, bool isExpired = false)
    {
        var domain = $"{Project.Namespace}.svc.cluster.local";
        string[] hosts = ["*", $"*.{settings.Name}-nodes", $"*.{settings.Name}-sentinels"];
        string[] names = [settings.Name, $"*.{Project.Namespace}.svc", .. hosts.Select(host => $"{host}.{domain}")];
        var yesterday = TimeProvider.System.GetUtcNow().AddDays(-1);
        var server = CertificateMaker.CreateServer(
            _ca, names, yesterday, isExpired ? TimeSpan.FromHours(1) : s_validity);
        var files = new JsonObject
        {
            ["tls.crt"] = server.Certificate,
            ["tls.key"] = server.PrivateKey,
            ["ca.crt"] = _ca.Certificate,
        };
        return Project.ApplyAsync($$"""
            { "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "{{settings.Certificate}}" },
              "stringData": {{files}} }
            """);
    }

    protected override async Task SetUpAsync()
    {
        _pipeline = await RestrictedUser.WithAsync(Project.Place, "[]");
        await Project.ApplyAsync(Find("docs/how-to/production.md", "(apiVersion: rbac[^`]*)"));
        await Project.KubectlAsync(
            "create", "rolebinding", "pipeline", "--role=redisinfra", $"--serviceaccount={Project.Namespace}:few");
        Project.Environment["KUBECONFIG"] = _pipeline.Kubeconfig;
        foreach (var settings in Deployments)
        {
            await Project.CreateClaimAsync($"backups-{settings.Name}");
            await IssueCertificateAsync(settings);
        }

        (await DeployAsync()).Succeeded();
    }

    protected override Task CleanUpAsync()
    {
        _pipeline?.Dispose();
        return Task.CompletedTask;
    }

    private static string Find(string file, string pattern) =>
        Regex.Match(File.ReadAllText(Path.Combine(Repository.Root, file)), pattern).Groups[1].Value;

    private static string LinesOf(Settings settings) => $$"""
        topology: {{settings.Name}}
        image: {{settings.Image}}
        resources: { cpu: 20m, memory: {{settings.MemoryMebibytes}}Mi }
        storage: { claims: { size: {{settings.DiskMebibytes}}Mi, storageClass: lab-disk } }
        config: { maxclients: "{{settings.MaxClients}}" }
        tls: { secret: {{settings.Certificate}} }
        backups: { to: { claim: { name: backups-{{settings.Name}} } }, schedule: {{BackupLab.InTwelveHours}} }
        {{(settings.Name == "sentinel" ? "replicasPerShard: 1\nproxy: { replicas: 1 }" : "")}}
        """;

    internal sealed record Settings(string Name)
    {
        public string Image { get; set; } = "docker.io/lab/redis:8.8";

        public int MemoryMebibytes { get; set; } = 128;

        public int DiskMebibytes { get; set; } = 300;

        public int MaxClients { get; set; } = 60;

        public string Certificate => $"company-{Name}";
    }
}
