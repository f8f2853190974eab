using System.Net;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Storage;
using RedisInfra.Provider.Tests.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests;

/// <summary>A cluster that serves some kinds and keeps what is applied.</summary>
internal sealed class FakeObjects : IKubernetesObjects
{
    public TimeSpan ClockOffset => TimeSpan.Zero;

    public HashSet<string> Served { get; } = [];

    public Dictionary<string, JsonObject> Standing { get; } = [];

    /// <summary>Whether it answers at all.</summary>
    public bool IsThere { get; set; } = true;

    /// <summary>Its answer to every change; null when it accepts them.</summary>
    public KubeException? Refusal { get; set; }

    /// <summary>The objects of other namespaces.</summary>
    public Dictionary<string, FakeObjects> Others { get; } = [];

    /// <summary>The kinds that may not be read.</summary>
    public string[] Forbidden { get; set; } = [];

    /// <summary>Adds an object to the namespace "prod", for a deployment that may be in another one.</summary>
    public JsonObject Add(string kind, string name, string deployment = "cache", string home = "prod")
    {
        var place = new KubeObjectRef("v1", kind, "prod", name, "");
        var labels = new JsonObject
        {
            ["app.kubernetes.io/instance"] = deployment,
            ["app.kubernetes.io/managed-by"] = "redisinfra",
        };
        return Standing[place.DisplayName] = DeploymentLabels.On(
            place.With(labels, "spec", new JsonObject()),
            new(home, null, null, null, true) { Deployment = deployment });
    }

    /// <summary>Records that the server of a pod has just been killed.</summary>
    public void RecordCrash(string pod)
    {
        var container = Standing[$"Pod prod/{pod}"]["status"]!["containerStatuses"]![0]!;
        var exit = new JsonObject { ["exitCode"] = 137, ["finishedAt"] = $"{TimeProvider.System.GetUtcNow():O}" };
        container["lastState"] = new JsonObject { ["terminated"] = exit };
    }

    /// <summary>Its pods; null if it has none.</summary>
    public FakePods? Pods { get; init; }

    /// <summary>A provider for one run in this cluster.</summary>
    public RedisInfraProvider Provider(FakeEngine engine) => new(
        engine,
        new ProviderEnvironment(
            TimeProvider.System, (_, _) => Task.FromResult<IKubernetesPods>(Pods ?? new FakePods()), default)
        {
            OpenObjects = (at, _) => Task.FromResult<IKubernetesObjects>(Others.GetValueOrDefault(at.Namespace, this)),
        },
        (_, _, _) => Task.FromResult(new PreflightFacts()),
        (_, _) => Task.FromResult<IPvcClient>(new FakeVolumes()));

    public Task<bool> IsServedAsync(string apiVersion, string kind, CancellationToken cancellationToken) =>
        IsThere ? Task.FromResult(Served.Contains($"{apiVersion}/{kind}"))
            : Task.FromException<bool>(new IOException("nobody answers"));

    public async Task<JsonObject?> GetAsync(KubeObjectRef value, CancellationToken cancellationToken)
    {
        await CallMeter.CountAsync();
        return Forbidden.Contains(value.Kind) ? throw NotAllowed : Standing.GetValueOrDefault(value.DisplayName);
    }

    public Task<JsonObject?> GetMetadataAsync(KubeObjectRef value, CancellationToken cancellationToken) =>
        GetAsync(value, cancellationToken);

    public async Task<IReadOnlyList<JsonObject>> ListAsync(
        string apiVersion, string kind, string? labels, CancellationToken cancellationToken)
    {
        await CallMeter.CountAsync(isList: true);
        Assert.Contains($"{apiVersion}/{kind}", Served);
        if (Forbidden.Contains(kind))
            throw NotAllowed;
        return [.. Standing.Values.Where(value =>
            value.Kind() == kind && (labels?.Split(',') ?? []).All(label => label.Split('=') is [var key, var wanted]
            && (string?)value["metadata"]?["labels"]?[key] == wanted))];
    }

    public Task ApplyAsync(JsonObject value, CancellationToken cancellationToken)
    {
        if (Refusal is not null)
            throw Refusal;
        var metadata = value["metadata"]!;
        var text = new KubeObjectRef(
            (string)value["apiVersion"]!, (string)value["kind"]!, (string?)metadata["namespace"] ?? "",
            (string)metadata["name"]!, value.ToJsonString());
        Assert.Contains(text.ServedAs, Served);
        Standing[text.DisplayName] = value;
        return Task.CompletedTask;
    }

    /// <summary>What somebody else does during a dry run.</summary>
    public Action? Tried { get; set; }

    public Task TryAsync(JsonObject value, CancellationToken cancellationToken)
    {
        Tried?.Invoke();
        return Refusal is null ? Task.CompletedTask : throw Refusal;
    }

    public Task DeleteAsync(KubeObjectRef value, CancellationToken cancellationToken)
    {
        Assert.Contains(value.ServedAs, Served);
        Standing.Remove(value.DisplayName);
        Deleted?.Invoke(value);
        return CallMeter.CountAsync();
    }

    public Task DeletePodAsync(string pod, string uid, CancellationToken cancellationToken)
    {
        var place = new KubeObjectRef("v1", "Pod", "prod", pod, "");
        var isSamePod = Standing.GetValueOrDefault(place.DisplayName)?.Uid() == uid;
        return isSamePod ? DeleteAsync(place, cancellationToken) : Task.CompletedTask;
    }

    /// <summary>Whether PodDisruptionBudgets allow evictions.</summary>
    public bool AllowsEvictions { get; set; } = true;

    public async Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken)
    {
        if (AllowsEvictions)
            await DeleteAsync(new("v1", "Pod", "prod", pod, ""), cancellationToken);
        return AllowsEvictions;
    }

    /// <summary>What a controller does after an object has been deleted.</summary>
    public Action<KubeObjectRef>? Deleted { get; set; }

    /// <summary>The reason why an object never becomes ready; null when it does.</summary>
    public Func<JsonObject, Exception?> WhyNotReady { get; set; } = _ => null;

    public Task WaitAsync(
        JsonObject value, ReadinessOptions options, Action<string> report, CancellationToken cancellationToken) =>
        WhyNotReady(value) is { } why ? Task.FromException(why) : CallMeter.CountAsync();

    /// <summary>The Jobs that have run.</summary>
    public List<(BackupJob Job, string Command)> Jobs { get; } = [];

    /// <summary>How every Job fails; null when they succeed.</summary>
    public DiagnosticException? JobFailure { get; set; }

    /// <summary>The result of every Job that succeeds.</summary>
    public string JobResult { get; set; } = "done";

    /// <summary>The warnings of every Job that succeeds.</summary>
    public IReadOnlyList<Diagnostic> JobWarnings { get; set; } = [];

    public Task<LogLine> RunAsync(
        BackupJob job, string command, Action<string> report, CancellationToken cancellationToken)
    {
        Jobs.Add((job, command));
        var lastLine = new LogLine(LogLine.Done, JobResult) { Diagnostics = JobWarnings };
        return JobFailure is null ? Task.FromResult(lastLine) : throw JobFailure;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static KubeException NotAllowed => new(HttpStatusCode.Forbidden, "Forbidden", "it is forbidden");
}
