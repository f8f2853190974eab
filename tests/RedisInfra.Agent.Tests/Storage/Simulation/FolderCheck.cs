using System.Globalization;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Storage;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Storage;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// The part of the DataCheck that decides about folders, with the real agents and the real planner. It also tells the
/// oracle which losses the person has accepted.
/// </summary>
internal sealed class FolderCheck(Deployment deployment)
{
    public const string Cluster = "cluster";

    private const string MountedFile = $"{PodLayout.AssignmentFolder}/{PodLayout.Assignment}";

    private readonly LifecycleWorld _world = deployment.World;
    private FolderAssignment? _assignment;

    public void DeleteAssignment() => _assignment = null;

    /// <exception cref="DiagnosticException">A folder is refused.</exception>
    public async Task RunAsync(UpRun run, List<MemberPod> members)
    {
        var described = await Task.WhenAll(members.Select(member => DescribeAsync(run, member)));
        var installation = run.Time.GetUtcNow().ToString("yyyyMMdd-HHmmss-fff", CultureInfo.InvariantCulture);
        var owner = new FolderOwner(Cluster, deployment.Namespace, Deployment.Name);
        var survey = new FolderSurvey(owner, [.. described.SelectMany(folders => folders)], installation)
        {
            Members = [.. members.Select(member => member.Name)],
            Current = _assignment,
        };
        var plan = FolderPlanner.Plan(Deployment.Name, survey, deployment.Servers, run.Consent);
        if (plan.Refusals.Count > 0)
            throw new DiagnosticException(plan.Refusals);

        await run.StepAsync();
        if (deployment == _world.Own)
        {
            if (_assignment is null)
                NoteInstallation(members);
            NoteConsent(run, plan, survey, members);
        }

        _assignment = plan.Assignment;
        var json = Document.Write(_assignment);
        foreach (var member in deployment.Members)
            member.Files.Put(MountedFile, json);
    }

    /// <summary>Asks an agent that isn't ready, or inspects the folders of a member that has no pod yet.</summary>
    private async Task<IReadOnlyList<FolderReport>> DescribeAsync(UpRun run, MemberPod member)
    {
        var call = new AgentCall.DescribeFolders();
        if (member.IsDeclared)
            return member.IsReady ? [] : (await run.CallAsync(member, call))?.Folders ?? [];

        await run.StepAsync();
        var pod = new Pod(name => name == PodLayout.PodUid ? "inspection" : member.Variable(name))
        {
            Time = run.Time,
            Files = member.Files,
            Processes = null!,
            Network = null!,
            Log = null!,
        };
        return (await new InspectionSupervisor(pod).AnswerAsync(call)).Folders!;
    }

    /// <summary>The losses that nothing can notice when a destroyed deployment is installed again.</summary>
    private void NoteInstallation(List<MemberPod> members)
    {
        // Only the folders of declared members are read. Later, an empty folder counts as a lost disk.
        var isRingForgotten = members.TrueForAll(member => member is RedisMember { HasSavedFence: false });
        foreach (var member in deployment.Members.Except(members))
        {
            AcceptDeletion(member);
            if (isRingForgotten)
                _world.Oracle.AllowLoss(member.SavedKeys?.Keys ?? []);
        }

        if (members.Exists(member => member.HasPresentData))
            return;

        // The person has deleted all that the declared members had. They continue with their own older data, if any.
        _world.Oracle.StartOver();
        var latest = members.Where(member => member.SavedKeys is not null).Max(member => member.Folder.Era);
        foreach (var member in deployment.Members)
        {
            member.Folder.DeletedKeys.Clear();
            if (latest is null || member.Folder.Era != latest || member.SavedKeys is not { } keys)
                continue;

            _world.Oracle.AllowValues(keys);
            member.Folder.Era = _world.Oracle.Era;
        }
    }

    private void NoteConsent(UpRun run, FolderPlan plan, FolderSurvey survey, List<MemberPod> members)
    {
        if (plan.Effects.Count > 0 && Consent.Words(run.Consent) is [])
            throw _world.Fail($"without consent, {plan.Effects[0].Text}");

        foreach (var effect in plan.Effects)
            _world.Log($"with consent, {effect.Text}");
        if (plan.Effects.Any(effect => effect.Text.Contains("are gone", StringComparison.Ordinal)))
            members.ForEach(AcceptDeletion);

        foreach (var permit in plan.Assignment.Permits)
        {
            if (survey.Folders.FirstOrDefault(folder => FolderRules.IdOf(folder) == permit.Folder) is { } permitted)
                NotePermit(members.Single(member => member.Name == permitted.Member), permit.Action);
        }
    }

    private void NotePermit(MemberPod member, FolderAction action)
    {
        AcceptDeletion(member);
        var keys = member.SavedKeys ?? MemberPod.NoKeys;
        if (action == FolderAction.Discard)
        {
            if (member.HasPresentData && !deployment.Servers.HasReplicas)
                _world.Oracle.AllowLoss(keys.Keys);
            return;
        }

        _world.Oracle.AllowValues(keys);
        if (member.SavedKeys is null || member.IsStarted || !deployment.Servers.HasReplicas)
            return;

        // Adopted files of an ensemble may win the election, unless other servers serve.
        _world.HasTampered = true;
        if (!deployment.Members.Any(other => other.IsReady))
            _world.Oracle.AllowLoss(Oracle.Keys);
        if (!deployment.Members.Any(other => other.HasPresentData))
            member.Folder.Era = _world.Oracle.Era;
    }

    private void AcceptDeletion(MemberPod member)
    {
        _world.Oracle.AllowLoss(member.Folder.DeletedKeys);
        member.Folder.DeletedKeys.Clear();
    }
}
