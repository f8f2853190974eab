using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>A Job for backups or for a restore, which runs now.</summary>
/// <param name="Name">The name of the CronJob, or of the restore.</param>
/// <param name="Spec">The spec of the Job. It stays JSON, because it is copied from a CronJob and applied.</param>
public sealed record BackupJob(string Namespace, string Name, JsonNode Spec)
{
    /// <summary>The version of Jobs and CronJobs.</summary>
    public const string ApiVersion = "batch/v1";

    /// <summary>
    /// The TTL of a finished Job. It lets Kubernetes delete the Job if the process that started it was killed.
    /// </summary>
    private const int KeptSeconds = 600;

    /// <summary>The annotation of a kept Job with a digest of its spec.</summary>
    private const string SpecDigest = "redisinfra.io/spec";

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The time limit for a deleted Job to disappear. A Job never disappears while its pod is on a failed node.
    /// </summary>
    private static readonly TimeSpan s_deleteTimeout = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The uid of the CronJob, if the Job's result should count as a result of that CronJob; otherwise null.
    /// </summary>
    public string? Owner { get; init; }

    /// <summary>Whether the CronJob from which the Job was read is suspended.</summary>
    public bool IsSuspended { get; private init; }

    /// <summary>
    /// Whether the Job is named exactly <see cref="Name"/>, without a random suffix, and stays until somebody deletes
    /// it. A later run then waits for the same Job, unless that Job has failed or is still running with a different
    /// spec.
    /// </summary>
    public bool IsKept { get; init; }

    /// <summary>
    /// The agent's files, which go into a Secret that is deleted with the Job. Null to use the Secret that the spec
    /// names.
    /// </summary>
    public JsonObject? AgentFiles { get; init; }

    /// <summary>
    /// Called with a tunnel to the agent once the agent listens; null if the command needs no tunnel. It may throw an
    /// <see cref="IOException"/>.
    /// </summary>
    public Func<Stream, CancellationToken, Task>? Receive { get; init; }

    /// <summary>The labels of its pods.</summary>
    public JsonObject Labels => Spec.At("template", "metadata", "labels")!.AsObject();

    /// <summary>The spec of its pods.</summary>
    public JsonObject PodSpec => Spec.At("template", "spec")!.AsObject();

    /// <summary>The label selector of its pods. It lacks the user's labels, which older pods may not have.</summary>
    public string PodSelector => string.Join(',', Labels
        .Where(label => label.Key is "app.kubernetes.io/name" or CommonLabels.Instance)
        .Select(label => $"{label.Key}={label.Value}"));

    private JsonNode? Annotations => Spec.At("template", "metadata", "annotations");

    private TimeSpan StartTimeout =>
        int.TryParse(Annotations.At(TemplateAnnotation.StartTimeoutKey).Text(), out var seconds)
            ? TimeSpan.FromSeconds(seconds)
            : ReadinessOptions.DefaultTimeout;

    /// <summary>The Job of a CronJob.</summary>
    public static BackupJob From(JsonObject cronJob) =>
        new(cronJob.Namespace()!, cronJob.Name(), cronJob.At("spec", "jobTemplate", "spec")!)
        {
            Owner = cronJob.Uid(),
            IsSuspended = (bool?)cronJob.At("spec", "suspend") is true,
        };

    /// <summary>Whether a Job in the cluster has succeeded.</summary>
    public static bool HasSucceeded(V1Job job) => job.IsTrue("Complete") || job.IsTrue("SuccessCriteriaMet");

    /// <summary>The settings of a Job that was found in the cluster; null if they can't be read.</summary>
    public BackupSettings? ReadSettings() => Document.Read<BackupSettings>(VariableIn(Spec)?["value"].Text()).Value;

    /// <summary>The same Job with other settings, and with the deadline and the disk space that they name.</summary>
    public BackupJob With(BackupSettings settings) => Changed(spec =>
    {
        VariableIn(spec)!["value"] = Document.Write(settings);
        if (settings.Size is { } size)
            JobSizes.Apply(spec, AgentIn(spec), size);
    });

    /// <summary>The same Job with the default ServiceAccount of the namespace.</summary>
    public BackupJob WithoutAccount() =>
        Changed(spec => spec.At("template", "spec")!.AsObject().Remove("serviceAccountName"));

    /// <summary>A copy of the Job with a different image and memory for its temporary Redis server.</summary>
    /// <param name="image">The server's image; null to keep the image.</param>
    /// <param name="memory">The server's memory, as a Kubernetes quantity.</param>
    public BackupJob WithServer(string? image, string memory) => Changed(spec =>
    {
        var server = Named(spec, "initContainers", BackupLayout.Server);
        if (image is not null && image != server["image"].Text())
        {
            server["image"] = image;
            server["command"] = new JsonArray(ServerProgram.FromImage(image) ?? ServerProgram.Redis);
        }

        server.At("resources", "requests")!["memory"] = memory;
        server.At("resources", "limits")!["memory"] = memory;
    });

    /// <summary>Runs a command of the agent, and waits for its end.</summary>
    /// <param name="report">Gets what the pod waits for, and then what the agent does.</param>
    /// <param name="cancellationToken">Ends the Job, unless it is kept.</param>
    /// <returns>The agent's last line, with its result and its warnings.</returns>
    /// <exception cref="DiagnosticException">The agent has refused, or its command has failed.</exception>
    /// <exception cref="UnreachableException">The Job couldn't run, or couldn't use the storage.</exception>
    public async Task<LogLine> RunAsync(
        KubeClient client, IReadOnlyList<string> command, Action<string> report,
        CancellationToken cancellationToken)
    {
        var manifest = Manifest(command);
        var earlierJob = IsKept ? await FindEarlierAsync(client, manifest, cancellationToken) : null;
        var job = earlierJob ?? await client.ApplyAsync(manifest, null, cancellationToken);
        LogLine? lastLine = null;
        IOException? tunnelFailure = null;
        var receive = Receive;
        try
        {
            if (AgentFiles is not null)
                await client.ApplyAsync(FilesOf(job), null, cancellationToken);
            var timeout = TimeSpan.FromSeconds((job.As<V1Job>().Spec?.ActiveDeadlineSeconds ?? 0) + 60);
            var options = new ReadinessOptions { Timeout = timeout, StartTimeout = StartTimeout };
            var waiting = new ReadinessWaiter(client, options).WaitAsync(
                job, text => report(lastLine is { IsLast: false } ? lastLine.Reason : text), cancellationToken);
            var hasEnded = false;
            while (!hasEnded)
            {
                hasEnded = await Task.WhenAny(waiting, Task.Delay(s_pollInterval, cancellationToken)) == waiting;
                cancellationToken.ThrowIfCancellationRequested();
                lastLine = await LastLineAsync(client, job, cancellationToken) ?? lastLine;
                if (lastLine is { IsLast: false })
                    report(lastLine.Reason);
                if (lastLine is { Decision: LogLine.Listen } && receive is not null)
                {
                    tunnelFailure = await TunnelAsync(client, job, receive, cancellationToken);
                    receive = null;
                }
            }

            await waiting;
            if (lastLine is { IsLast: true } && tunnelFailure is null)
                return lastLine;
            if (IsKept)
                return new(LogLine.Done, $"Job {Name} has succeeded, but its log is gone");
            throw Failure(job, [tunnelFailure?.Message ?? "its log can't be read"], lastLine);
        }
        catch (ReadinessException exception)
        {
            var failure = PodFailure(job, exception.Message, tunnelFailure, lastLine);
            var images = JobImages.FindUnavailable(this, exception.Reasons).ToList();
            throw images is [] ? failure : new UnreachableException([.. images, .. failure.Diagnostics]);
        }
        finally
        {
            // The CronJob keeps its last results, and alerts need them.
            var isResultOfCronJob = Owner is not null && lastLine is { IsLast: true };
            if (!IsKept && !isResultOfCronJob)
            {
                await client.DeleteAsync(
                    ApiVersion, "Job", Namespace, job.Name(), new() { PropagationPolicy = "Background" },
                    CancellationToken.None);
            }
        }
    }

    /// <summary>
    /// A failure of this Job with advice that the agent can't give, such as how an update goes on. The advice also
    /// follows a refusal that the agent has explained.
    /// </summary>
    public DiagnosticException AddAdvice(DiagnosticException failure, string advice)
    {
        if (failure is UnreachableException || failure.Has(SharedErrors.JobFailed))
            return failure.WithRemedy(SharedErrors.JobFailed, advice);

        var consequence = SharedErrors.JobFailed.At($"{Namespace}/{Name}", "The Job has failed.", remedy: advice);
        return failure.With([.. failure.Diagnostics, consequence]);
    }

    private static JsonObject AgentIn(JsonNode spec) => spec.At("template", "spec", "containers").Items().First();

    private static JsonObject Named(JsonNode spec, string list, string name) =>
        spec.At("template", "spec", list).Items().First(item => item["name"].Text() == name);

    private static JsonArray OwnedBy(string kind, string name, string uid) => new(new JsonObject
    {
        ["apiVersion"] = ApiVersion,
        ["kind"] = kind,
        ["name"] = name,
        ["uid"] = uid,
        ["controller"] = true,
    });

    private static JsonObject? VariableIn(JsonNode spec) =>
        AgentIn(spec)["env"].Items().FirstOrDefault(variable => variable["name"].Text() == BackupLayout.Settings);

    /// <summary>
    /// The findings of the agent, followed by the failure of its Job unless they explain a refusal fully. Only the
    /// agent can refuse: a Job that couldn't run has found out nothing about the backups.
    /// </summary>
    internal static DiagnosticException Failure(JsonObject job, IEnumerable<string> reasons, LogLine? lastLine)
    {
        var details = string.Join("; ", reasons.Select(reason => reason.TrimEnd('.')));
        if (details == "" && lastLine is { Decision: LogLine.Fail, Diagnostics.Count: > 0 })
            return new DiagnosticException(lastLine.Diagnostics);

        // Without a line from the agent, the pod may still be pending.
        var outcome = lastLine is null ? "The Job has no result" : "The Job has failed";
        var text = details == "" ? $"{outcome}." : $"{outcome}: {details}.";
        List<Diagnostic> findings =
        [
            .. lastLine?.Diagnostics ?? [],
            SharedErrors.JobFailed.At($"Job {job.Namespace()}/{job.Name()}", text),
        ];
        var isRefused = lastLine is { Decision: LogLine.Fail };
        return isRefused ? new DiagnosticException(findings) : new UnreachableException(findings);
    }

    /// <summary>The findings of the agent say more than Kubernetes does about a pod that has failed.</summary>
    internal static DiagnosticException PodFailure(
        JsonObject job, string reasonOfKubernetes, IOException? tunnelFailure, LogLine? lastLine)
    {
        var hasFindings = lastLine is { Diagnostics.Count: > 0 };
        // If the agent has closed the tunnel because of its findings, the tunnel's end says nothing new.
        var isClosedByAgent = hasFindings && tunnelFailure is EndOfStreamException;
        var tunnelReason = isClosedByAgent ? null : tunnelFailure?.Message;
        var podReason = hasFindings ? null : reasonOfKubernetes;
        string?[] reasons = [tunnelReason, podReason];
        return Failure(job, reasons.OfType<string>(), lastLine);
    }

    private static async Task<string?> FindPodAsync(
        KubeClient client, JsonObject job, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync("v1", "Pod", job.Namespace(), new(Selectors.PodsOf(job)), cancellationToken);
        return pods.Items is [var pod, ..] ? pod.Name() : null;
    }

    /// <returns>
    /// The reason why the tunnel broke; null if it didn't. After a break the agent exits, and its log may say more.
    /// </returns>
    private static async Task<IOException?> TunnelAsync(
        KubeClient client, JsonObject job, Func<Stream, CancellationToken, Task> receive,
        CancellationToken cancellationToken)
    {
        try
        {
            var pod = await FindPodAsync(client, job, cancellationToken) ?? throw new IOException("its pod is gone");
            await using var tunnel = await client.PortForwardAsync(
                pod, PodLayout.CallPort, job.Namespace(), cancellationToken);
            await receive(tunnel, cancellationToken);
            return null;
        }
        catch (IOException exception)
        {
            return exception;
        }
    }

    private static async Task<LogLine?> LastLineAsync(
        KubeClient client, JsonObject job, CancellationToken cancellationToken)
    {
        try
        {
            if (await FindPodAsync(client, job, cancellationToken) is not { } pod)
                return null;
            return await JobLog.ReadLastLineAsync(tailLines => client.LogsAsync(
                pod, PodLayout.Agent, tailLines, previous: false, job.Namespace(), cancellationToken));
        }
        catch (KubeException)
        {
            return null; // The agent hasn't started yet.
        }
    }

    private static bool CanContinue(V1Job earlier, JsonObject manifest)
    {
        var hasFailed = earlier.IsTrue("Failed") || earlier.IsTrue("FailureTarget");
        var hasSameSpec = earlier.GetAnnotation(SpecDigest) == manifest.Metadata().Annotations.Find(SpecDigest);
        var isStillUseful = !hasFailed && !earlier.IsTerminating() && hasSameSpec;
        return HasSucceeded(earlier) || isStillUseful;
    }

    /// <summary>
    /// The kept Job of an earlier run; null if there is none. A Job that can't be continued is deleted, and null is
    /// returned.
    /// </summary>
    private async Task<JsonObject?> FindEarlierAsync(
        KubeClient client, JsonObject manifest, CancellationToken cancellationToken)
    {
        var wait = new Wait(
            $"the old Job {Namespace}/{Name} to be deleted", s_deleteTimeout, s_pollInterval, client.Time);
        while (await client.GetAsync(ApiVersion, "Job", Namespace, Name, cancellationToken) is { } earlier)
        {
            if (CanContinue(earlier.As<V1Job>(), manifest))
                return earlier;

            await RefuseAbsentPodAsync(client, earlier, cancellationToken);
            // With "Foreground", the Job only disappears after its pod, so two pods never write at once.
            await client.DeleteAsync(
                ApiVersion, "Job", Namespace, Name, new() { PropagationPolicy = "Foreground" }, cancellationToken);
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new TimeoutException($"{wait.TimeoutMessage}. Check that the node of its pod works");
        }

        return null;
    }

    /// <summary>A pod on a node that is only cut off may still write, so its Job must not be replaced.</summary>
    private async Task RefuseAbsentPodAsync(KubeClient client, JsonObject job, CancellationToken cancellationToken)
    {
        var absent = await client.Outages.FindAsync(Namespace, Selectors.PodsOf(job), cancellationToken);
        var mayRun = absent.Where(pod => pod.MayRun && pod.Job == Name).Confirmed();
        if (mayRun.Count > 0)
        {
            throw new UnreachableException(mayRun.Stop(
                $"Job {Namespace}/{Name}", "The pod may still write keys, so no second Job was started."));
        }
    }

    private BackupJob Changed(Action<JsonNode> change)
    {
        var spec = Spec.DeepClone();
        change(spec);
        return this with { Spec = spec };
    }

    private JsonObject FilesOf(JsonObject job) => new()
    {
        ["apiVersion"] = "v1",
        ["kind"] = "Secret",
        ["metadata"] = new JsonObject
        {
            ["name"] = job.Name(),
            ["namespace"] = Namespace,
            ["labels"] = Labels.DeepClone(),
            ["ownerReferences"] = OwnedBy("Job", job.Name(), job.Uid()),
        },
        ["immutable"] = true,
        ["data"] = AgentFiles!.DeepClone(),
    };

    private JsonObject Manifest(IReadOnlyList<string> command)
    {
        var name = IsKept ? Name : $"{Name}-{Guid.NewGuid().ToString("N")[..8]}";
        var spec = Spec.DeepClone();
        AgentIn(spec)["args"] = new JsonArray([.. command.Select(word => (JsonNode)word)]);
        spec["backoffLimit"] = 0;
        if (AgentFiles is not null)
            Named(spec, "volumes", PodLayout.Agent)["secret"]!["secretName"] = name;
        var metadata = new JsonObject { ["name"] = name, ["namespace"] = Namespace, ["labels"] = Labels.DeepClone() };
        if (IsKept)
        {
            var digest = SHA256.HashData(Encoding.UTF8.GetBytes(spec.ToJsonString()));
            metadata["annotations"] = new JsonObject { [SpecDigest] = Convert.ToHexStringLower(digest) };
        }
        else if (Owner is null)
        {
            spec["ttlSecondsAfterFinished"] = KeptSeconds;
        }
        else
        {
            metadata["ownerReferences"] = OwnedBy("CronJob", Name, Owner);
        }

        return new() { ["apiVersion"] = ApiVersion, ["kind"] = "Job", ["metadata"] = metadata, ["spec"] = spec };
    }
}
