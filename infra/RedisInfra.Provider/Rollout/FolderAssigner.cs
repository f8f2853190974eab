using System.Globalization;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Storage;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Looks at the data folders that members are about to start on, asks <see cref="FolderPlanner"/>, and writes the
/// assignment that the agents mount (ADR 0031).
/// </summary>
internal sealed class FolderAssigner(ProviderEnvironment environment, DeclaredChange inputs, IKubeClient client)
{
    private string Namespace => inputs.Kubernetes.Namespace;

    /// <summary>Whether allowDataLoss has an entry that could apply to a data folder.</summary>
    public bool HasConsent => Consent.MayApplyToFolders(inputs.Spec.AllowDataLoss);

    /// <summary>The Secret with the assignment; null if no folder outlives its pod.</summary>
    public static KubeObjectRef? SecretOf(DeclaredChange inputs) =>
        inputs.Spec.FoldersSecret is { } name
            ? new("v1", "Secret", inputs.Kubernetes.Namespace, name)
            : null;

    /// <summary>Whether the next assignment differs from the current assignment, or none exists yet.</summary>
    public static bool Differs(FolderAssignment? current, FolderAssignment next) =>
        current is null || Document.Write(current) != Document.Write(next);

    /// <summary>Queries the agents that haven't accepted their folders yet. Creates nothing.</summary>
    public async Task<FolderObservation> ObserveAsync(ServerObjects objects, CancellationToken cancellationToken)
    {
        var current = await ReadAssignmentAsync(cancellationToken);
        var existing = objects.Pods.Where(pod => !pod.IsTerminating() && MemberOf(pod) is not null).ToList();
        // A ready pod has accepted its folders. It is only queried if the assignment is missing, to learn which
        // installation its folders belong to.
        var asked = existing.Where(pod => current is null || !PodDiagnosis.IsReady(pod));
        var replies = await Concurrently.SelectAsync(asked, async pod => (Pod: pod, Folders: await AskAsync(pod)));
        var answers = replies.Where(reply => reply.Folders is not null).Select(reply => (reply.Pod, reply.Folders!))
            .ToList();

        var unseen = inputs.Spec.Members.Except(answers.Select(answer => MemberOf(answer.Pod)!));
        if (current is not null)
        {
            // Skip existing members: their agents guard their own folders, and so a dead node doesn't block the update
            // here.
            unseen = unseen.Except(existing.Select(pod => MemberOf(pod)!)).Except(MembersOf(objects.Workloads));
        }

        var volumes = await Concurrently.SelectAsync(
            unseen, async member => (Member: member, Pvcs: await FindPvcsAsync(member, cancellationToken)));
        return new(current, answers, [.. volumes.Where(found => found.Pvcs.Count > 0)]);

        async Task<IReadOnlyList<FolderReport>?> AskAsync(V1Pod pod) =>
            (await environment.CallAsync(client, pod, new AgentCall.DescribeFolders(), cancellationToken)).Folders;
    }

    /// <summary>Runs a pod for each existing volume on which members are about to start, and plans.</summary>
    /// <exception cref="DiagnosticException">A folder can't be read.</exception>
    public async Task<FolderPlan> PlanAsync(
        FolderObservation observation, Action<string> report, CancellationToken cancellationToken)
    {
        var sharesExport = inputs.Spec.Volumes is [{ SharedClaim: not null }]
            && observation.Uninspected.Count > 1 && InspectionPod.SharesExport(inputs.Pod, Namespace);
        var inspected = await Concurrently.SelectAsync(
            observation.Uninspected.GroupBy(found => sharesExport ? "" : found.Member),
            volume => InspectAsync(
                [.. volume.Select(found => found.Member)], volume.First().Pvcs, report, cancellationToken));
        List<FolderReport> folders =
            [.. observation.Answers.SelectMany(answer => answer.Folders), .. inspected.SelectMany(found => found)];

        var owner = await client.ReadOwnerAsync(inputs.Kubernetes, cancellationToken);
        var survey = new FolderSurvey(owner, folders, NewInstallation())
        {
            Members = inputs.Spec.Members,
            IsPool = inputs.Spec.IsPool,
            Current = observation.Current,
            FormerClusters = [.. ClusterFate.Predecessors(owner.Cluster)],
        };
        return FolderPlanner.Plan(inputs.Subject, survey, inputs.Servers, inputs.Spec.AllowDataLoss);
    }

    /// <summary>Writes the assignment, and has the kubelet pass it to the agents that wait for it.</summary>
    public async Task SaveAsync(
        FolderObservation observation, FolderAssignment assignment, CancellationToken cancellationToken)
    {
        if (!Differs(observation.Current, assignment))
            return;
        var data = ObjectFacts.SecretData(KeyValuePair.Create(PodLayout.Assignment, Document.Write(assignment)));
        var secret = SecretOf(inputs)!.With(DeploymentLabels.Common(inputs.Kubernetes), "data", data);
        await client.WriteAsync(secret, inputs.Kubernetes, cancellationToken);

        var waiting = observation.Answers.Where(answer => answer.Folders.Any(folder => !folder.IsAccepted));
        await Concurrently.ForEachAsync(waiting, answer => environment.TryAsync(
            Timeouts.Read, deadline => client.RefreshPodAsync(answer.Pod.Name(), deadline), cancellationToken));
    }

    /// <summary>Null also for a damaged or edited Secret, which is rebuilt from what the folders say.</summary>
    /// <exception cref="DiagnosticException">The assignment has a newer format.</exception>
    private async Task<FolderAssignment?> ReadAssignmentAsync(CancellationToken cancellationToken)
    {
        var secret = await client.GetAsync(SecretOf(inputs)!, cancellationToken);
        var found = Document.Read<FolderAssignment>(secret.SecretText(PodLayout.Assignment));
        if (found.IsNewer)
        {
            return found.OrRefuse(
                SecretOf(inputs)!.DisplayName, "The assignment of the data folders", "use the latest release");
        }

        if (secret is not null && WrittenContent.IsEdited(secret))
            return null;
        return found.Value?.Owner.Namespace == Namespace ? found.Value : null;
    }

    private string NewInstallation()
    {
        var time = environment.Time.GetUtcNow().ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        return $"{time}-{$"{Guid.NewGuid():N}"[..6]}";
    }

    /// <summary>
    /// The name of the member that a pod runs; null if the pod isn't declared. The pod of a Deployment has a random
    /// name, and always runs the only member.
    /// </summary>
    private string? MemberOf(V1Pod pod) => inputs.Spec.Kind == "Deployment"
        ? inputs.Spec.Members.FirstOrDefault()
        : inputs.Spec.Members.FirstOrDefault(member => member == pod.Name());

    private IEnumerable<string> MembersOf(IEnumerable<JsonObject> workloads)
    {
        // The workloads of a stopped deployment have no pods, but its members haven't left.
        if (inputs.Phase != StopPhase.Running)
            return inputs.Spec.Members;

        if (inputs.Spec.Kind == "Deployment")
        {
            var deployments = workloads.Select(workload => workload.As<V1Deployment>());
            return deployments.Where(workload => workload.Spec?.Replicas != 0).Select(workload => workload.Name());
        }

        return workloads.SelectMany(workload => workload.As<V1StatefulSet>().PodNames());
    }

    /// <summary>The PVCs of a member that have a volume already, by the name under which its pod mounts them.</summary>
    private async Task<IReadOnlyDictionary<string, string>> FindPvcsAsync(
        string member, CancellationToken cancellationToken)
    {
        Dictionary<string, string> pvcs = [];
        foreach (var volume in inputs.Spec.Volumes.Where(volume => !volume.IsEphemeral))
        {
            var name = volume.PvcNameOf(member);
            var pvc = await client.GetAsync<V1PersistentVolumeClaim>(Namespace, name, cancellationToken);
            if (pvc?.Spec?.VolumeName is not null && !pvc.IsTerminating())
                pvcs[volume.Name] = name;
        }

        return pvcs;
    }

    private async Task<IReadOnlyList<FolderReport>> InspectAsync(
        List<string> members, IReadOnlyDictionary<string, string> pvcs, Action<string> report,
        CancellationToken cancellationToken)
    {
        var call = new AgentCall.DescribeFolders { Members = members.Count > 1 ? members : null };
        var pod = InspectionPod.Create(inputs.Pod, Namespace, members[0], pvcs, mountsExport: members.Count > 1);
        var declared = inputs.Pod.AsPod(Namespace, pod.Name()).As<V1Pod>();
        var testPod = new TestPod(environment, inputs.Kubernetes, client, inputs.StartTimeout);
        var (reply, failure) = await testPod.CallAsync(
            pod, deadline => client.AskAgentAsync(declared, call, deadline), report, cancellationToken);
        if (reply?.Folders is { } folders)
            return folders;

        var reason = (failure?.Reason ?? reply!.Message).TrimEnd('.');
        throw new DiagnosticException(DataErrors.TestPodFailed.At(
            inputs.Subject,
            $"{Amounts.List(members, Amounts.MaxNamed)} would start on an existing volume, and the pod that reads that "
            + $"volume has failed: {reason}.",
            remedy: "No server was started on that volume. Correct the cause, and run up again."));
    }
}

/// <summary>What can be found out about the data folders of a group of servers without creating a pod.</summary>
/// <param name="Current">The assignment in the Secret; null if there is none.</param>
/// <param name="Answers">The pods whose agents have described their folders.</param>
/// <param name="Uninspected">
/// The members that are about to start on existing volumes that no agent has described.
/// </param>
internal sealed record FolderObservation(
    FolderAssignment? Current,
    IReadOnlyList<(V1Pod Pod, IReadOnlyList<FolderReport> Folders)> Answers,
    IReadOnlyList<(string Member, IReadOnlyDictionary<string, string> Pvcs)> Uninspected);
