using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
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

    /// <summary>Kubernetes deletes nothing on an NFS server, so the message says where the files are.</summary>
    public override Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken)
    {
        if (request.OldOutputs.Read<string[]>(FoldersName) is not [_, ..] folders)
            return Task.CompletedTask;
        var subject = Read(OldOf(request.OldInputs, request.OldOutputs))?.Spec.Subject ?? "the deployment";
        return log.InfoAsync(
            request.Urn,
            $"keeps the files of {subject}, including the files of former members and the files that were set aside; "
            + "a new deployment with the same name finds them. They are on the NFS server in "
            + $"{Amounts.Count(folders.Length, "folder")}: {NameRanges.List(folders)}. "
            + DestructiveAdvice.DeleteKeptData());
    }

    protected override async Task PreviewAsync(Change<Inputs<NfsCheckSpec>> change, CancellationToken cancellationToken)
    {
        var untried = change.Inputs.Spec.TrialsSince(change.OldInputs?.Spec).SelectMany(exports => exports)
            .Select(export => export.LocationOf("")).ToList();
        if (untried.Count > 0)
            await log.InfoAsync(change.Urn, $"before up creates anything, a test pod tries {NameRanges.List(untried)}");
        await ReportUnusedAsync(change);
    }

    protected override async Task RunAsync(Change<Inputs<NfsCheckSpec>> change, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        var inputs = change.Inputs;
        var probe = new NfsProbe(environment, log, change.Urn, inputs.Kubernetes, inputs.Spec);
        await probe.CleanUpAsync(either.Token);

        List<string> folders = [.. change.OldOutputs.Read<string[]>(FoldersName) ?? [], .. inputs.Spec.Locations];
        foreach (var exports in inputs.Spec.TrialsSince(change.OldInputs?.Spec))
            folders.AddRange(await probe.TryAsync(DeclaredPod.From(inputs.Bag)!, exports, either.Token));
        change.Outputs[FoldersName] = PropertyValues.Texts(folders.Distinct().Order(StringComparer.Ordinal));
        await ReportUnusedAsync(change);
    }

    private Task ReportUnusedAsync(Change<Inputs<NfsCheckSpec>> change)
    {
        var unused = (change.OldInputs?.Spec.Locations ?? []).Except(change.Inputs.Spec.Locations).ToList();
        if (unused.Count == 0)
            return Task.CompletedTask;
        return log.InfoAsync(
            change.Urn,
            $"keeps {Amounts.Count(unused.Count, "folder")} that no member uses once this update has succeeded; a new "
            + $"member with the same name finds the files: {NameRanges.List(unused)}");
    }
}
