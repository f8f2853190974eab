using RedisInfra.Kubernetes;

namespace Lab.Tests.Harness;

/// <summary>
/// A server and its possible clients: "client" and "other" in the same namespace, "far-client" and "far-other" in
/// another one, which has the label team=apps. The label "role" is a pod's name without "far-".
/// </summary>
public sealed class LabNetwork : IAsyncLifetime
{
    private static readonly string[] s_near = ["server", "client", "other"];
    private static readonly string[] s_far = ["far-client", "far-other"];
    private string _server = "";

    public LabNamespace Near { get; } = new();

    public LabNamespace Far { get; } = new();

    /// <summary>A client for the server's namespace.</summary>
    public KubeClient Client { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await Task.WhenAll(Near.InitializeAsync(), Far.InitializeAsync());
        Client = await KubeClient.ConnectAsync(new KubeTarget(Lab.Kubeconfig, Lab.Context, Near.Name));
        await Lab.KubectlAsync("label", "namespace", Far.Name, "team=apps");
        await Task.WhenAll(
            [.. s_near.Select(pod => StartAsync(Near, pod)), .. s_far.Select(pod => StartAsync(Far, pod))]);
        _server = await Near.KubectlAsync("get", "pod/server", "-o", "jsonpath={.status.podIP}");
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await Client.DisposeAsync();
        await Task.WhenAll(Near.DisposeAsync(), Far.DisposeAsync());
    }

    /// <summary>Waits until exactly these connections work, for example "client:6379 far-client:6380".</summary>
    public async Task OnlyConnectsAsync(string expected, string address, string ports)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        string? found = null;
        while (!deadline.IsCancellationRequested && found != expected)
        {
            var near = s_near[1..].Select(pod => ConnectAsync(Near, pod, address, ports));
            var far = s_far.Select(pod => ConnectAsync(Far, pod, address, ports));
            found = string.Join(' ', (await Task.WhenAll([.. near, .. far])).SelectMany(open => open));
        }

        Assert.Equal(expected, found);
    }

    /// <summary>Whether a pod of the near namespace can connect to the server.</summary>
    public async Task<bool> ReachesServerAsync(string pod) => (await ConnectAsync(Near, pod, _server, "6379")).Any();

    /// <summary>Tries all ports at the same time, and returns those that answer.</summary>
    private async Task<IEnumerable<string>> ConnectAsync(LabNamespace ns, string pod, string address, string ports)
    {
        var script = $"""
            for port in {ports}; do
              timeout 1 bash -c "exec 3<> /dev/tcp/{address}/$port" && echo {pod}:$port &
            done
            wait
            """;
        var result = await Lab.TryKubectlAsync("-n", ns.Name, "exec", pod, "--", "bash", "-c", script);
        // The output also has the errors of the connections that fail.
        return result.Output.Split('\n').Where(line => line.StartsWith($"{pod}:", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
    }

    private async Task StartAsync(LabNamespace ns, string pod)
    {
        var role = pod.Replace("far-", "", StringComparison.Ordinal);
        await Client.ApplyAsync(
            Manifests.Parse($$$"""
            {"apiVersion":"v1","kind":"Pod",
             "metadata":{"name":"{{{pod}}}","namespace":"{{{ns.Name}}}","labels":{"role":"{{{role}}}"}},
             "spec":{"terminationGracePeriodSeconds":0,"containers":[{
              "name":"redis","image":"{{{Lab.OldRedisImage}}}","imagePullPolicy":"IfNotPresent",
              "command":["redis-server","--protected-mode","no"],
              "ports":[{"name":"redis","containerPort":6379,"protocol":"TCP"}]}]}}
            """),
            null, default);
        await ns.KubectlAsync("wait", $"pod/{pod}", "--for=condition=Ready", "--timeout=180s");
    }
}
