using System.Net;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

// The objects in the project's namespace. Whatever tests poll is read with the API client, because each call of kubectl
// takes 0.1 s of CPU time.
internal sealed partial class CliProject
{
    /// <summary>Selects a deployment's Redis servers, without its Sentinels, proxies, exporter and Jobs.</summary>
    public static string MemberLabels(string deployment) =>
        $"app.kubernetes.io/instance={deployment},app.kubernetes.io/component=node";

    public Task<string> KubectlAsync(params string[] arguments) => _namespace.KubectlAsync(arguments);

    public Task ApplyAsync(string manifest) => _namespace.ApplyAsync(manifest);

    /// <inheritdoc cref="LabNamespace.NfsVolumesAsync"/>
    public Task<string[]> NfsVolumesAsync() => _namespace.NfsVolumesAsync();

    /// <summary>Runs a script in the container of a Redis server.</summary>
    public Task<string> ShellAsync(string pod, string script) =>
        KubectlAsync("exec", pod, "-c", "redis", "--", "sh", "-c", script);

    /// <summary>Sends a command to the server in a pod, as its administrator.</summary>
    public Task<string> RedisAsync(string pod, string command) =>
        ShellAsync(pod, $"sh /etc/redisinfra/cli.sh {command}");

    /// <summary>An object such as a Pod or a Secret; null if it doesn't exist.</summary>
    public Task<JsonObject?> GetAsync(string kind, string name, string apiVersion = "v1") =>
        SendAsync(_api.GetAsync(apiVersion, kind, Namespace, name, CancellationToken.None));

    /// <summary>The objects of a kind that have these labels.</summary>
    public async Task<IReadOnlyList<JsonObject>> ListAsync(string kind, string labels = "", string apiVersion = "v1")
    {
        var selector = labels == "" ? null : new KubeSelector(labels);
        return (await SendAsync(_api.ListAsync(apiVersion, kind, Namespace, selector, CancellationToken.None))).Items;
    }

    /// <summary>The uid of a pod; "" if it doesn't exist.</summary>
    public async Task<string> UidAsync(string pod) => (string?)(await GetAsync("Pod", pod))?["metadata"]!["uid"] ?? "";

    /// <summary>
    /// Deletes pods, and waits until they are gone. kubectl's own wait can miss that and never end, if a StatefulSet
    /// creates a pod again at once.
    /// </summary>
    /// <param name="which">What follows "kubectl delete pod". Options with two dashes don't select pods.</param>
    public async Task DeletePodsAsync(params string[] which)
    {
        var selection = which.Where(word => !word.StartsWith("--", StringComparison.Ordinal));
        var uids = await KubectlAsync(
            ["get", "pod", .. selection, "--ignore-not-found", "-o", "jsonpath={..metadata.uid}"]);
        var deleted = uids.Split(' ');
        await KubectlAsync(["delete", "pod", .. which, "--wait=false"]);
        await Poll.UntilAsync(
            async () => !(await ListAsync("Pod")).Any(pod => deleted.Contains((string)pod["metadata"]!["uid"]!)),
            Poll.Healing, () => $"the end of pods {string.Join(' ', which)}");
    }

    /// <summary>Evicts a pod as a drain does: again and again, until its disruption budget allows it.</summary>
    public Task EvictAsync(LivePod pod) =>
        Poll.UntilAsync(() => TryEvictAsync(pod), Poll.Healing, () => $"the eviction of {pod.Name}");

    /// <summary>Asks once for the eviction of a pod; false if its disruption budget refuses.</summary>
    public Task<bool> TryEvictAsync(LivePod pod) => _api.TryEvictAsync(pod.Name, pod.Uid, CancellationToken.None);

    /// <summary>Deletes pods of StatefulSets at the same time, and waits until their successors are ready.</summary>
    public async Task ReplacePodsAsync(params string[] pods)
    {
        await DeletePodsAsync(pods);
        await WaitUntilReadyAsync(pods);
    }

    public Task WaitUntilReadyAsync(params string[] pods) => WaitUntilReadyAsync(Poll.Healing, pods);

    public Task WaitUntilReadyAsync(TimeSpan timeout, params string[] pods)
    {
        var unready = pods;
        return Poll.UntilAsync(
            async () =>
            {
                var ready = (await PodsAsync()).Where(pod => pod.Ready).Select(pod => pod.Name);
                unready = [.. pods.Except(ready)];
                return unready.Length == 0;
            },
            timeout, () => $"ready pods {string.Join(' ', unready)}");
    }

    /// <summary>Waits until a container of a pod has logged this text. The pod may not have started yet.</summary>
    public Task WaitForLogAsync(string pod, string text, string container = "agent")
    {
        var log = "";
        return Poll.UntilAsync(
            async () =>
            {
                try
                {
                    log = await _api.LogsAsync(pod, container);
                }
                catch (KubeException notStarted)
                {
                    log = notStarted.Message;
                }

                return log.Contains(text, StringComparison.Ordinal);
            },
            Poll.Healing, () => $"\"{text}\" in the log of {pod}:\n{log}");
    }

    /// <summary>Creates a small PVC, for example as the target of backups.</summary>
    public Task CreateClaimAsync(string name) => ApplyAsync(ClaimManifest(name));

    public static string ClaimManifest(string name) => $$"""
        { "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": { "name": "{{name}}" },
          "spec": { "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "100Mi" } } } }
        """;

    /// <summary>The folder of a pod's volume on this machine.</summary>
    public async Task<string> VolumeAsync(string pod, string deployment = Deployment)
    {
        // The PVC of a single server has the name of the deployment.
        var volume = await KubectlAsync(
            "get", "pvc", $"data-{pod}", $"{deployment}-data", "--ignore-not-found", "-o", "jsonpath={..volumeName}");
        return await KubectlAsync("get", "pv", volume, "-o", "jsonpath={.spec.local.path}");
    }

    /// <summary>The address of a Service.</summary>
    public async Task<string> AddressAsync(string service) =>
        (string?)(await GetAsync("Service", service))?["spec"]!["clusterIP"]
        ?? throw new InvalidOperationException($"there is no Service {service}");

    /// <summary>A value of a Secret; "" if the Secret doesn't have the key.</summary>
    public async Task<string> SecretAsync(string secret, string key)
    {
        var found = await GetAsync("Secret", secret);
        Assert.True(found is not null, $"there is no Secret {secret}");
        return found.SecretText(key) ?? "";
    }

    /// <summary>The login for commands that applications may not send.</summary>
    public async Task<Login> AdminLoginAsync(string deployment) =>
        new(PodLayout.AdminUser, await SecretAsync($"{deployment}-access", PodLayout.Credential));

    /// <summary>A client of a deployment's Service.</summary>
    public async Task<ProxyClient> ConnectAsync(string deployment, int port) =>
        new(await AddressAsync(deployment), port, await SecretAsync($"{deployment}-auth", "password"));

    /// <summary>The pods with these labels that aren't terminating and have an address.</summary>
    public async Task<IReadOnlyList<LivePod>> PodsAsync(string labels = "") =>
    [
        .. from pod in await ListAsync("Pod", labels)
           let metadata = pod["metadata"]!
           let address = (string?)pod["status"]!["podIP"]
           where metadata["deletionTimestamp"] is null && address is not null
           select new LivePod((string)metadata["name"]!, (string)metadata["uid"]!, address, IsReady(pod)),
    ];

    /// <summary>The ids and restarts of all pods: the same text as long as none is replaced or restarts.</summary>
    public Task<string> PodStartsAsync(string labels = "") => KubectlAsync(
        "get", "pods", $"--selector={labels}", "-o",
        "jsonpath={range .items[*]}{.metadata.uid} {.status.containerStatuses[*].restartCount};{end}");

    /// <summary>All objects that a deployment could have made, "kind/name" -> (uid, resourceVersion).</summary>
    public async Task<Dictionary<string, (string Uid, string Version)>> ObjectsAsync()
    {
        const string Kinds = "pods,services,configmaps,secrets,serviceaccounts,persistentvolumeclaims,statefulsets,"
            + "poddisruptionbudgets,networkpolicies,deployments,jobs";
        var list = JsonNode.Parse(await KubectlAsync("get", Kinds, "-o", "json"))!;
        return list["items"]!.AsArray().Where(o => !IsKubernetesOwn(o!)).ToDictionary(
            o => $"{o!["kind"]}/{o["metadata"]!["name"]}",
            o => ((string)o!["metadata"]!["uid"]!, (string)o["metadata"]!["resourceVersion"]!));
    }

    /// <summary>Waits until the namespace has exactly these objects, each as "kind/name".</summary>
    public Task WaitUntilOnlyAsync(params string[] objects)
    {
        HashSet<string> found = [];
        return Poll.UntilAsync(
            async () =>
            {
                found = [.. (await ObjectsAsync()).Keys];
                return found.SetEquals(objects);
            },
            Poll.Healing, () => $"only {string.Join(' ', objects)}, but there is {string.Join(' ', found)}");
    }

    private static async Task<T> SendAsync<T>(Task<T> request)
    {
        try
        {
            return await request;
        }
        catch (KubeException failure) when (failure.Status is 0 or >= HttpStatusCode.InternalServerError)
        {
            throw new SurroundingsException($"the lab didn't answer: {failure.Message}");
        }
    }

    private static bool IsReady(JsonObject pod) => pod["status"]!["conditions"]!.AsArray().Any(
        condition => (string?)condition!["type"] == "Ready" && (string?)condition["status"] == "True");

    // Every namespace has them from the start.
    private static bool IsKubernetesOwn(JsonNode o) => (string?)o["metadata"]!["name"] is { } name
        && (name is "kube-root-ca.crt" or "default" || name.StartsWith("default-token-", StringComparison.Ordinal));
}
