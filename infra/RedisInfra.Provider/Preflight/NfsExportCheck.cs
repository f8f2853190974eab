using k8s.Models;
using Pulumi;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Pods;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Preflight;

/// <summary>Runs a <see cref="TestPod"/> that mounts NFS exports and writes to them, and deletes its objects.</summary>
internal sealed class NfsExportCheck(
    ProviderEnvironment environment, EngineLog log, Urn urn, KubernetesSettings settings, NfsCheckSpec spec)
{
    private const int IdLength = 6;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Kubernetes only deletes an object of these kinds when the objects before it are gone.</summary>
    private static readonly string[] s_kinds = ["Pod", "PersistentVolumeClaim", "PersistentVolume"];

    /// <summary>The labels also name the namespace, because PersistentVolumes have none.</summary>
    private Dictionary<string, string> Labels => new()
    {
        ["redisinfra.io/nfs-check-of"] = settings.Deployment ?? "",
        ["redisinfra.io/nfs-check-namespace"] = settings.Namespace,
    };

    private string Selector => string.Join(',', Labels.Select(label => $"{label.Key}={label.Value}"));

    /// <summary>The agent's Secret. It is created first and deleted last, so it marks a run with leftovers.</summary>
    private ContentSecret Program =>
        new(settings.Namespace, $"{settings.Deployment}-{PodLayout.NfsCheckCommand}", Labels, AgentProgram.Files);

    /// <returns>The findings, which have no faults.</returns>
    /// <exception cref="DiagnosticException">An export can't be used, or the pod can't run.</exception>
    public async Task<ExportFindings> TryAsync(
        DeclaredPod template, IReadOnlyList<DeclaredExport> exports, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        // With new names, neither the events nor the terminating objects of an earlier run get in the way.
        var name = $"{Program.Name}-{$"{Guid.NewGuid():N}"[..IdLength]}";
        var trial = new ExportTrial(await client.ReadOwnerAsync(settings, cancellationToken), exports);
        var objects = NfsCheckObjects.Create(template, name, Labels, trial);
        try
        {
            await DeleteInspectionPodsAsync(client, cancellationToken);
            await Program.WriteAsync(client, settings, cancellationToken);
            foreach (var volume in objects.Volumes)
                await client.WriteAsync(volume, settings, cancellationToken);
            // An injected sidecar keeps the pod from completing, so the wait ends as soon as there are findings.
            var testPod = new TestPod(environment, settings, client, timeout)
            {
                IsDone = pod => FindingsOf(pod) is not null,
            };
            var (findings, failure) = await testPod.CallAsync(
                objects.Pod, ReadFindingsAsync, Report, cancellationToken);
            var reason = failure?.Reason;
            if (findings is null)
                throw new DiagnosticException(await ExplainAsync(client, name, exports, reason, cancellationToken));
            if (findings.FaultCount > 0)
                throw new DiagnosticException(NotWritable(findings));
            return findings;
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(Failed(exception.Message));
        }
        finally
        {
            await CleanUpAsync(CancellationToken.None);
        }

        async Task<ExportFindings?> ReadFindingsAsync(CancellationToken deadline) =>
            FindingsOf(await client.GetAsync<V1Pod>(settings.Namespace, objects.Pod.Name(), deadline));

        void Report(string state)
        {
            var locations = Amounts.List(exports.Select(export => export.LocationOf("")).Distinct());
            log.Progress(
                urn, $"a test pod mounts {locations}, which fails after some minutes if no server answers: {state}");
        }
    }

    /// <summary>Deletes the objects of this run, or of a run that was killed. A failure is only a warning.</summary>
    public Task CleanUpAsync(CancellationToken cancellationToken) => environment.TryAsync(
        Timeouts.Leftovers,
        async deadline =>
        {
            var client = await environment.OpenKubernetes(settings, deadline);
            await DeleteAsync(client, deadline);
        },
        why => log.WarnAsync(urn, why.ToMessage(KubernetesErrors.ObjectsLeftBehind.At(
            spec.Subject, $"The objects of a test pod, with the labels {Selector}, weren't deleted: {why.Text}.",
            remedy: "They hold no data, and the next test pod or destroy cleans them up."))),
        cancellationToken);

    /// <summary>Deletes the objects, and waits until they are gone, because they count against quotas.</summary>
    private async Task DeleteAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        if (await client.GetMetadataAsync(Program.ObjectRef, cancellationToken) is null)
            return;

        foreach (var kind in s_kinds)
        {
            var found = await client.ListAsync("v1", kind, Selector, cancellationToken);
            await Concurrently.ForEachAsync(found, item => client.DeleteAsync(
                new KubeObjectRef("v1", kind, item.Namespace() ?? "", item.Name()), cancellationToken));
            var wait = new Wait($"each {kind} to be deleted", Timeouts.Leftovers, s_pollInterval, environment.Time);
            await wait.UntilAsync(
                async () => (await client.ListAsync("v1", kind, Selector, cancellationToken)).Count == 0,
                cancellationToken);
        }

        await Program.DeleteAsync(client, cancellationToken);
    }

    /// <summary>
    /// Deletes each <see cref="InspectionPod"/> that a killed run has left. Such a pod would keep its PVC from being
    /// replaced when the export is corrected.
    /// </summary>
    private async Task DeleteInspectionPodsAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        var selector = $"{DeploymentLabels.Selector(settings)},app.kubernetes.io/component={InspectionPod.Component}";
        foreach (var pod in await client.ListAsync<V1Pod>(selector, cancellationToken))
            await client.DeletePodAsync(pod.Name(), pod.Uid(), cancellationToken);
    }

    private static ExportFindings? FindingsOf(V1Pod? pod)
    {
        var agent = pod?.Status?.ContainerStatuses?.FirstOrDefault(status => status.Name == PodLayout.NfsCheckCommand);
        return Document.Read<ExportFindings>(agent?.State?.Terminated?.Message).Value;
    }

    private async Task<Diagnostic> ExplainAsync(
        IKubeClient client, string pod, IReadOnlyList<DeclaredExport> exports, string? failure,
        CancellationToken cancellationToken)
    {
        var events = await client.ListAsync<Corev1Event>(null, cancellationToken);
        if (PodDiagnosis.FailedExports(pod, events) is not [_, ..] rows)
            return Failed(failure ?? "it has ended without a result");

        // Kubernetes drops events if a pod has many, so the remedy names all folders that must exist.
        var arguments = string.Join(" or ", exports.Select(export => export.Argument));
        var folders = spec.Exports.Where(export => export.IsPerMember)
            .SelectMany(export => export.Folders.Select(export.LocationOf)).ToList();
        var perMember = folders.Count == 0
            ? ""
            : $" With exportPerMember, these must exist: {NameRanges.List(folders)}.";
        return NfsErrors.MountFailed.At(
            spec.Subject, $"A test pod can't mount:{Excerpt.Block(rows)}",
            remedy: $"Correct the server, the path or the mount options in {arguments}, or the export on the NFS "
                + $"server, and run up again.{perMember}");
    }

    private Diagnostic NotWritable(ExportFindings findings) => SharedErrors.ExportNotWritable.At(
        spec.Subject, $"A test pod can't write to:{Excerpt.Block(findings.Faults, findings.FaultCount)}",
        remedy: $"{SharedErrors.ExportNotWritable.Remedy} Then run up again.");

    private Diagnostic Failed(string reason) => NfsErrors.TestPodFailed.At(
        spec.Subject, $"The test pod that tries the NFS exports has failed: {reason.TrimEnd('.')}.");
}
