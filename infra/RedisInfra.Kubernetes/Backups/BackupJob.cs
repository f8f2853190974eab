using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>A Job like those of a CronJob for backups, which runs now.</summary>
/// <param name="Namespace">The namespace of the CronJob.</param>
/// <param name="Name">The name of the CronJob.</param>
/// <param name="Spec">The spec of its Jobs.</param>
public sealed record BackupJob(string Namespace, string Name, JsonNode Spec)
{
    /// <summary>The version of Jobs and CronJobs.</summary>
    public const string ApiVersion = "batch/v1";

    /// <summary>The time after which Kubernetes deletes a Job of a process that was killed.</summary>
    private const int KeptSeconds = 600;

    private static readonly TimeSpan s_readAgain = TimeSpan.FromSeconds(1);

    /// <summary>The uid of the CronJob, if a result should count as one of its own; otherwise null.</summary>
    public string? Owner { get; init; }

    /// <summary>Gets a tunnel to the agent when that listens. It may fail with an <see cref="IOException"/>.</summary>
    public Func<Stream, CancellationToken, Task>? Receive { get; init; }

    /// <summary>The settings of its agent; null if they can't be read.</summary>
    public BackupSettings? Settings => BackupJson.Read<BackupSettings>(VariableIn(Spec)?["value"].Text() ?? "");

    /// <summary>The labels of its pods.</summary>
    public JsonObject Labels => Spec.At("template", "metadata", "labels")!.AsObject();

    /// <summary>The Job of a CronJob.</summary>
    public static BackupJob Of(JsonObject cronJob) =>
        new(cronJob.Namespace()!, cronJob.Name(), cronJob.At("spec", "jobTemplate", "spec")!) { Owner = cronJob.Uid() };

    /// <summary>The same Job with other settings.</summary>
    public BackupJob With(BackupSettings settings)
    {
        var spec = Spec.DeepClone();
        VariableIn(spec)!["value"] = BackupJson.Line(settings);
        return this with { Spec = spec };
    }

    /// <summary>Runs a command of the agent, and waits for its end.</summary>
    /// <param name="client">The cluster.</param>
    /// <param name="command">Its words.</param>
    /// <param name="progress">Gets what the pod waits for, and then what the agent does.</param>
    /// <param name="cancellationToken">Ends the Job.</param>
    /// <returns>The agent's last words.</returns>
    /// <exception cref="DiagnosticException">It has failed.</exception>
    public async Task<string> RunAsync(
        KubeClient client, IReadOnlyList<string> command, IProgress<string> progress,
        CancellationToken cancellationToken)
    {
        var job = await client.ApplyAsync(Manifest(command), null, cancellationToken);
        var (last, receive, broken) = ((LogLine?)null, Receive, (string?)null);
        try
        {
            var limit = TimeSpan.FromSeconds(job.At("spec", "activeDeadlineSeconds").Number() + 60);
            var waiting = new ReadinessWaiter(client, new() { Timeout = limit }).WaitAsync(
                job, new Progress<string>(text => progress.Report(last?.Reason ?? text)), cancellationToken);
            for (var isOver = false; !isOver;)
            {
                isOver = await Task.WhenAny(waiting, Task.Delay(s_readAgain, cancellationToken)) == waiting;
                cancellationToken.ThrowIfCancellationRequested();
                last = await LastLineAsync(client, job, cancellationToken) ?? last;
                if (last is { IsLast: false })
                    progress.Report(last.Reason);
                if (last is { Decision: LogLine.Listen } && receive is not null)
                    (broken, receive) = (await TunnelAsync(client, job, receive, cancellationToken), null);
            }

            await waiting;
            return last is { IsLast: true } && broken is null ? last.Reason
                : throw Failure(job, broken ?? "its log can't be read");
        }
        catch (ReadinessException exception)
        {
            var why = last is { Decision: LogLine.Fail } ? last.Reason : exception.Message;
            throw Failure(job, broken is null ? why : $"{broken.TrimEnd('.')}. {why}");
        }
        finally
        {
            // The CronJob keeps its last results, and alerts need them.
            if (Owner is null || last is not { IsLast: true })
            {
                await client.DeleteAsync(
                    ApiVersion, "Job", Namespace, job.Name(), new() { PropagationPolicy = "Background" },
                    CancellationToken.None);
            }
        }
    }

    private static JsonObject AgentIn(JsonNode spec) => spec.At("template", "spec", "containers").Items().First();

    private static JsonObject? VariableIn(JsonNode spec) =>
        AgentIn(spec)["env"].Items().FirstOrDefault(variable => variable["name"].Text() == BackupLayout.Settings);

    private static DiagnosticException Failure(JsonObject job, string why) => new(new Diagnostic(
        "RI7006", $"Job {job.Namespace()}/{job.Name()}", "it should succeed", $"it hasn't: {why.TrimEnd('.')}",
        "Run the command again when that is solved"));

    private static async Task<string?> PodAsync(KubeClient client, JsonObject job, CancellationToken token) =>
        (await client.ListAsync("v1", "Pod", job.Namespace(), new(Selectors.PodsOf(job)), token)).Items
        is [var pod, ..] ? pod.Name() : null;

    /// <returns>Why it broke; null if it didn't. The agent then ends, and may know more.</returns>
    private static async Task<string?> TunnelAsync(
        KubeClient client, JsonObject job, Func<Stream, CancellationToken, Task> receive, CancellationToken token)
    {
        try
        {
            var pod = await PodAsync(client, job, token) ?? throw new IOException("its pod is gone");
            await using var tunnel = await client.PortForwardAsync(pod, PodLayout.CallPort, job.Namespace(), token);
            await receive(tunnel, token);
            return null;
        }
        catch (IOException exception)
        {
            return exception.Message;
        }
    }

    private static async Task<LogLine?> LastLineAsync(KubeClient client, JsonObject job, CancellationToken token)
    {
        try
        {
            var log = await PodAsync(client, job, token) is not { } pod ? ""
                : await client.LogsAsync(pod, PodLayout.Agent, null, false, job.Namespace(), token);
            return BackupJson.Read<LogLine>(log.TrimEnd().Split('\n')[^1]);
        }
        catch (KubeException)
        {
            return null; // It hasn't started yet.
        }
    }

    private JsonObject Manifest(IReadOnlyList<string> command)
    {
        var spec = Spec.DeepClone();
        (AgentIn(spec)["args"], spec["backoffLimit"]) = (new JsonArray([.. command.Select(word => (JsonNode)word)]), 0);
        var metadata = new JsonObject
        {
            ["name"] = $"{Name}-{$"{Guid.NewGuid():N}"[..8]}",
            ["namespace"] = Namespace,
            ["labels"] = Labels.DeepClone(),
        };
        if (Owner is null)
        {
            spec["ttlSecondsAfterFinished"] = KeptSeconds;
        }
        else
        {
            metadata["ownerReferences"] = new JsonArray(new JsonObject
            {
                ["apiVersion"] = ApiVersion,
                ["kind"] = "CronJob",
                ["name"] = Name,
                ["uid"] = Owner,
                ["controller"] = true,
            });
        }

        return new() { ["apiVersion"] = ApiVersion, ["kind"] = "Job", ["metadata"] = metadata, ["spec"] = spec };
    }
}
