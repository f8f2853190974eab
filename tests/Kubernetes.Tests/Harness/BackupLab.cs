using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Harness;

/// <summary>A project under restricted Pod Security, and targets for its backups.</summary>
public abstract class BackupLab : IAsyncLifetime
{
    private protected const string Node = "10.250.0.2", Small = "resources: { cpu: 20m, memory: 128Mi }";
    private protected const string ToClaim = "backups: { to: { claim: { name: backups } }";

    private readonly string _address = $"{Node}:{Random.Shared.Next(20000, 29000)}";

    /// <summary>A cron schedule that doesn't come while a test runs.</summary>
    internal static string InTwelveHours { get; } = $"'0 {(TimeProvider.System.GetUtcNow().Hour + 12) % 24} * * *'";

    private protected static string Never => $"schedule: {InTwelveHours}";

    private protected CliProject Project { get; private set; } = null!;

    /// <summary>A folder of the NFS server, which also has the buckets.</summary>
    private protected string Export { get; private set; } = "";

    private protected string Endpoint => $"http://{_address}";

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await CreateProjectAsync();
        Export = Directory.CreateDirectory(Path.Combine(Lab.NfsExport, Project.Namespace)).FullName;
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await Project.DisposeAsync();
        Directory.Delete(Export, recursive: true);
    }

    /// <summary>Goes on with another state and another namespace. Only <see cref="Export"/> stays.</summary>
    private protected async Task LoseEverythingAsync()
    {
        await Project.DisposeAsync();
        await CreateProjectAsync();
    }

    /// <summary>Starts an S3 server with the bucket "backups".</summary>
    private protected async Task<CliRun> ServeBucketAsync(params string[] options)
    {
        Directory.CreateDirectory(Path.Combine(Export, "backups"));
        var s3 = new CliRun(
            "nsenter",
            [
                "--net=/run/netns/k8s", await Rclone.FindAsync(CancellationToken.None), "serve", "s3", Export,
                "--addr", _address, "--auth-key", "test,test", "--dir-cache-time", S3Server.CacheTime, .. options,
            ],
            Project.Environment);
        await s3.WaitForAsync(_address, Poll.Healing);
        return s3;
    }

    private protected async Task CreateSecretsAsync()
    {
        await Project.KubectlAsync(
            "create", "secret", "generic", "s3-login", "--from-literal=AWS_ACCESS_KEY_ID=test",
            "--from-literal=AWS_SECRET_ACCESS_KEY=test");
        await Project.KubectlAsync("create", "secret", "generic", "backup-key", "--from-literal=key=the-key");
    }

    private protected async Task<JsonArray> ListAsync(params string[] name)
    {
        var output = (await Project.RunAsync("backup", ["list", .. name, "--json"])).Succeeded().Output;
        return JsonNode.Parse(output[output.IndexOf('{')..])!["backups"]!.AsArray();
    }

    private async Task CreateProjectAsync()
    {
        Project = await CliProject.CreateAsync();
        await Lab.KubectlAsync(
            "label", "namespace", Project.Namespace, "pod-security.kubernetes.io/enforce=restricted");
    }
}
