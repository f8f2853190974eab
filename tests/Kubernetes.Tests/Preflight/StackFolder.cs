namespace Kubernetes.Tests.Preflight;

/// <summary>A project of its own with the stack "t" and its state, and the command line run on it.</summary>
internal sealed class StackFolder : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra-preflight-").FullName;

    public StackFolder(string @namespace, string deployment)
        : this(Lab.Kubeconfig, Lab.Context, @namespace, deployment)
    {
    }

    public StackFolder(string kubeconfig, string context, string @namespace, string deployment)
        : this(kubeconfig, context, @namespace, ("refused", $"topology: cluster, {deployment}"))
    {
    }

    public StackFolder(
        string kubeconfig, string context, string @namespace, params (string Name, string Settings)[] deployments)
    {
        var lines = string.Concat(deployments.Select(one => $"    {one.Name}: {{ {one.Settings} }}\n"));
        Directory.CreateDirectory(Path.Combine(_root, "state"));
        File.WriteAllText(Path.Combine(_root, "Pulumi.yaml"), "name: redis-infra\nruntime: dotnet\n");
        File.WriteAllText(Path.Combine(_root, "Pulumi.t.yaml"), $$"""
            config:
              kubernetes:context: {{context}}
              kubernetes:kubeconfig: {{kubeconfig}}
              kubernetes:namespace: {{@namespace}}
              redis-infra:redis:
            {{lines}}
            """);
    }

    /// <summary>Runs redisinfra in a process of its own, as a user does.</summary>
    public async Task<(int Exit, string Output)> RunAsync(params string[] arguments)
    {
        await using var run = new CliRun(
            CliRun.Launcher, [.. arguments, "--cwd", _root, "--stack", "t"],
            new Dictionary<string, string?>
            {
                ["PULUMI_BACKEND_URL"] = "file://" + Path.Combine(_root, "state"),
                ["PULUMI_CONFIG_PASSPHRASE"] = "a passphrase",
            });
        var (exit, output) = await run.EndAsync(CliProject.Limit);
        return (exit, output);
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);
}
