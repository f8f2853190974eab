using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Storage;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// redisinfra:index:NfsCheck: comes right after the Preflight, and tries the NFS exports that are new. It isn't part of
/// the Preflight, because only a Preflight that is in the state cleans up after a killed run. Its state remembers the
/// folders of all members that the deployment has ever had, so that its deletion can name them.
/// </summary>
internal sealed class NfsCheckResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.NfsCheck, NfsCheckSpec>
{
    private const string FoldersName = "folders";

    /// <summary>
    /// The output with the folders in which a test pod has found the files of somebody else. The deployment may have
    /// been refused because of them, or may have taken them over with consent.
    /// </summary>
    private const string ForeignName = "foreignFolders";

    /// <summary>Kubernetes deletes nothing on an NFS server, so the message says where the files are.</summary>
    public override async Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken)
    {
        var subject = Require(request.OldInputs).Spec.Subject;
        var folders = request.OldOutputs.Read<string[]>(FoldersName) ?? [];
        var doubtful = folders.Intersect(request.OldOutputs.Read<string[]>(ForeignName) ?? []).ToList();
        var own = folders.Except(doubtful).ToList();
        if (own.Count > 0)
        {
            await log.InfoAsync(
                request.Urn,
                $"keeps the files of {subject}, including the files of former members and the files that were set "
                + "aside; a new deployment with the same name finds them. They are on the NFS server in "
                + $"{Amounts.Count(own.Count, "folder")}: {NameRanges.List(own)}. "
                + DestructiveAdvice.DeleteKeptData());
        }

        if (doubtful.Count > 0)
        {
            await log.InfoAsync(
                request.Urn,
                $"keeps {Amounts.Count(doubtful.Count, "folder")} that had the files of somebody else before {subject} "
                + $"was declared there, and that may still be in use: {NameRanges.List(doubtful)}. In each folder, "
                + "the file .redisinfra/owner.json names the present owner.");
        }
    }

    protected override async Task PreviewAsync(
        Change<SpecInputs<NfsCheckSpec>> change, CancellationToken cancellationToken)
    {
        var untried = TrialsOf(change).SelectMany(exports => exports).Select(export => export.LocationOf("")).ToList();
        if (untried.Count > 0)
            await log.InfoAsync(change.Urn, $"before up creates anything, a test pod tries {NameRanges.List(untried)}");
        await ReportUnusedAsync(change);
    }

    protected override async Task RunAsync(Change<SpecInputs<NfsCheckSpec>> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var check = new NfsExportCheck(environment, log, change.Urn, inputs.Kubernetes, inputs.Spec);
        await check.CleanUpAsync(cancellationToken);

        var corrected = inputs.Spec.CorrectedSince(change.OldInputs?.Spec);
        var earlier = (change.OldOutputs.Read<string[]>(FoldersName) ?? []).Except(corrected);
        List<string> folders = [.. earlier, .. inputs.Spec.Locations];
        List<string> foreign = [.. change.OldOutputs.Read<string[]>(ForeignName) ?? []];
        foreach (var exports in TrialsOf(change))
        {
            var timeout = change.TimeoutOr(ReadinessOptions.DefaultTimeout);
            var findings = await check.TryAsync(DeclaredPod.From(inputs.Bag)!, exports, timeout, cancellationToken);
            folders.AddRange(findings.Folders.SelectMany(NameRanges.Expand));
            foreign.AddRange(findings.ForeignFolders.SelectMany(NameRanges.Expand));
        }

        var isSecret = PropertyValues.HasSecret(inputs.Bag[SpecJson.InputName]);
        foreach (var (name, locations) in new[] { (FoldersName, folders), (ForeignName, foreign) })
        {
            var sorted = locations.Distinct().Order(StringComparer.Ordinal);
            change.Outputs[name] = PropertyValues.Texts(sorted).WithSecret(isSecret);
        }

        await ReportUnusedAsync(change);
    }

    /// <summary>
    /// The servers of an adopted deployment already use their exports, and a quota may have no room for a test pod.
    /// </summary>
    private static IReadOnlyList<IReadOnlyList<DeclaredExport>> TrialsOf(Change<SpecInputs<NfsCheckSpec>> change)
    {
        var isAdoption = change.OldInputs is null && LostState.IsAdopted(change.Inputs.Kubernetes);
        return isAdoption ? [] : change.Inputs.Spec.TrialsSince(change.OldInputs?.Spec);
    }

    private Task ReportUnusedAsync(Change<SpecInputs<NfsCheckSpec>> change)
    {
        var (old, declared) = (change.OldInputs?.Spec, change.Inputs.Spec);
        var unused = (old?.Locations ?? []).Except(declared.Locations).Except(declared.CorrectedSince(old))
            .Except(change.OldOutputs.Read<string[]>(ForeignName) ?? []).ToList();
        if (unused.Count == 0)
            return Task.CompletedTask;
        return log.InfoAsync(
            change.Urn,
            $"keeps {Amounts.Count(unused.Count, "folder")} that no member uses once this update has succeeded; a new "
            + $"member with the same name finds the files: {NameRanges.List(unused)}");
    }
}
