namespace Lab.Tests.Harness;

/// <summary>A namespace for one test class, which is deleted with all its objects when the class is done.</summary>
public sealed class LabNamespace : IAsyncLifetime
{
    public string Name { get; } = $"test-{Guid.NewGuid().ToString("N")[..10]}";

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is null)
        {
            await Lab.KubectlAsync("create", "namespace", Name);
            await FilledAsync();
        }
    }

    /// <summary>
    /// Controllers put an account and a certificate into it some moments later. Pods are refused before, and tests that
    /// compare what is there would take them for something new.
    /// </summary>
    private async Task FilledAsync()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (true)
        {
            var found = await KubectlAsync("get", "serviceaccount,configmap", "-o", "name");
            string[] wanted = ["serviceaccount/default", "configmap/kube-root-ca.crt"];
            if (wanted.All(name => found.Contains(name, StringComparison.Ordinal)))
                return;
            await Task.Delay(100, deadline.Token);
        }
    }

    /// <summary>
    /// Pods go at once; the namespace itself goes in the background (it takes its controller some 15 s).
    /// </summary>
    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is null)
        {
            await Lab.TryKubectlAsync(
                "-n", Name, "delete", "statefulset,deployment,job,pod,service", "--all", "--grace-period=0", "--force");
            await Lab.TryKubectlAsync("delete", "namespace", Name, "--wait=false");
            if (await NfsVolumesAsync() is [_, ..] volumes)
                await Lab.TryKubectlAsync(["delete", "pv", .. volumes, "--wait=false", "--ignore-not-found"]);
        }
    }

    /// <summary>The PersistentVolumes that deployments have declared. Their names begin with the namespace.</summary>
    public async Task<string[]> NfsVolumesAsync()
    {
        var names = await Lab.KubectlAsync("get", "pv", "-o", "jsonpath={.items[*].metadata.name}");
        return [.. names.Split(' ').Where(name => name.StartsWith($"{Name}-", StringComparison.Ordinal))];
    }

    /// <summary>Applies the objects of a YAML text in this namespace.</summary>
    public Task ApplyAsync(string manifest) => Lab.ApplyAsync(manifest, Name);

    /// <summary>kubectl in this namespace.</summary>
    public Task<string> KubectlAsync(params string[] arguments) => Lab.KubectlAsync(["-n", Name, .. arguments]);
}
