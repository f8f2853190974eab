using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// up, preview, refresh or destroy: finds the cluster, cleans up after a killed run, shows the preview with its
/// effects, asks, and then leaves the work to the Pulumi CLI.
/// </summary>
/// <param name="options">The options for the CLI.</param>
/// <param name="yes">Whether to skip the confirmation.</param>
internal sealed class Update(string verb, string[] options, bool yes, ClusterGuard guard)
{
    /// <summary>The limit for the previews of one command, if other runs keep changing the stack.</summary>
    private const int MaxPreviews = 3;

    /// <summary>
    /// Options that aren't passed to the preview that finds the effects, because the preview doesn't support them or
    /// must not get them.
    /// </summary>
    private static readonly string[] s_notForEffects =
        ["--continue-on-error", "--expect-no-changes", "--remove", "--show-full-output", "--diff"];

    /// <summary>Options that limit an update to some of the resources.</summary>
    private static readonly string[] s_limits = ["--target", "-t", "--target-replace", "--exclude"];

    private static readonly string[] s_details =
        ["--diff", "--show-sames", "--show-config", "--show-reads", "--show-replacement-steps"];

    /// <summary>
    /// Reviews a preview, together with the effects that were found before it. Returns the effects as text, and the
    /// reasons to refuse the command, if there are any.
    /// </summary>
    public required Func<JsonNode, PreviewEffect[], (string, IReadOnlyList<Diagnostic>)> Review { get; init; }

    /// <summary>Whether an option depends on the effects.</summary>
    public required bool NeedsReview { get; init; }

    /// <summary>Asks the user a question; null without a terminal.</summary>
    public required Func<string, CancellationToken, Task<bool>>? Confirm { get; init; }

    /// <summary>The files in which the plan is saved, or from which it comes.</summary>
    public PlanHandover Plan { get; init; } = new();

    private bool SkipsPreview => Has("--skip-preview", "-f");

    private bool IsJson => Has("--json", "-j");

    private bool IsPreviewOnly => verb == "preview" || Has("--preview-only");

    /// <summary>Whether an option asks for details that only the CLI's own display of a preview has.</summary>
    private bool WantsDetails => Has(s_details);

    private bool IsUnattended => yes || Has("--json", "-j", "--non-interactive")
        || Environment.GetEnvironmentVariable("PULUMI_SKIP_CONFIRMATIONS") is not null;

    /// <summary>
    /// Whether redisinfra asks for the confirmation instead of the Pulumi CLI, which only asks after running its own
    /// preview.
    /// </summary>
    private bool AsksItself => Confirm is not null && !IsUnattended && !IsPreviewOnly && !WantsDetails;

    /// <summary>Whether the user has neither decided about a refresh, nor limited the update.</summary>
    internal bool MayAddRefresh => !Has("--target", "-t", "--target-replace")
        && !options.Any(word => word.Split('=')[0] is "--refresh" or "-r");

    public async Task<int> RunAsync(string folder, string? name, CancellationToken cancellationToken)
    {
        if ((NeedsReview || Plan.Followed is not null) && SkipsPreview)
        {
            throw new DiagnosticException(CommandLineErrors.OptionsDontFit.At(
                "--skip-preview", "--fail-on, --markdown and a saved plan need the preview.",
                remedy: "Remove one of the options."));
        }

        var stack = await Stack.FindAsync(folder, name, cancellationToken);
        Console.Error.WriteLine(PulumiEnvironment.Describe(stack.Cli.Path));
        // Only an "up" without options uses a receipt, because an option may limit the update, or add to the
        // declaration.
        var receipt = verb == "up" && options.Length == 0
            ? UpdateReceipt.Find(stack, Path.Combine(UserCache.Folder, "receipts")) : null;
        var file = ValueOf("--config-file") is { } other ? Path.Combine(folder, other) : null;
        var settings = YamlFile.Read(file ?? stack.Project.FileOf(stack.Name));
        if (ClearPasswords.In(settings) is { } clear)
            Console.Error.WriteLine($"warning: {clear}");
        var state = await stack.ReadAsync(mayCreate: verb is "up" or "preview", [], cancellationToken);
        using var run = new StackRun(stack, state, settings, file is not null || Has("--config", "-c"));
        if (Has("--expect-no-changes"))
            run.SetVariable(FillSwitch.Variable, "true");
        var hasCluster = await FindClusterAsync(run, cancellationToken);
        if (!IsPreviewOnly && await run.RecoverAsync(hasCluster, cancellationToken))
            state = await stack.ReadAsync(mayCreate: false, [], cancellationToken);

        for (var previews = 1; previews <= MaxPreviews; previews++)
        {
            var objects = hasCluster ? await ReviewObjectsAsync(stack, state, cancellationToken) : ObjectReview.None;
            var refresh = AddRefresh(objects);
            if (verb == "refresh" || SkipsPreview)
            {
                string[] answer = yes && !IsPreviewOnly ? ["--yes"] : [];
                return await RunPulumiAsync(run, [.. refresh, .. answer], cancellationToken);
            }

            // An update with a refresh must run even without changes, because a preview doesn't write the state.
            var isApplied = refresh.Length == 0 && receipt is not null && receipt.Matches(state);
            if (await ReviewAsync(run, refresh, objects, isApplied, cancellationToken) is { } earlyExit)
                return earlyExit;

            // The stack isn't locked during the preview or while the user thinks, so somebody else may have updated it.
            var current = await stack.ReadAsync(mayCreate: false, [], cancellationToken);
            if (StateResource.AreSameIn(state, current))
                return await ApplyAsync(stack, run, refresh, receipt, cancellationToken);
            Console.Error.WriteLine("The stack has changed since this preview, so it needs a new preview.");
            state = current;
        }

        throw StackRun.OtherRun("Another run keeps changing the stack.");
    }

    /// <summary>Compares the Kubernetes objects with the state, for up and preview.</summary>
    /// <exception cref="DiagnosticException">Reverting a change would delete pods or volumes.</exception>
    private async Task<ObjectReview> ReviewObjectsAsync(
        Stack stack, JsonNode state, CancellationToken cancellationToken)
    {
        if (verb is not ("up" or "preview"))
            return ObjectReview.None;

        var resources = StateResource.AllIn(state);
        if (resources.Any(resource => resource.HasEncryptedLocation))
        {
            var revealed = await stack.ReadAsync(mayCreate: false, ["--show-secrets"], cancellationToken);
            resources = StateResource.AllIn(revealed);
        }

        var review = await ObjectReview.ObserveAsync(DeployedComponent.AllIn(resources), cancellationToken);
        if (review.Refusals.Count > 0)
            throw new DiagnosticException(review.Refusals);
        RefuseUncheckedRevert(review);
        return review;
    }

    /// <summary>
    /// Pulumi doesn't check the resources that an update leaves out, so it could revert a change without the Preflight.
    /// That doesn't need a refresh: any update of an object reverts its declared fields.
    /// </summary>
    /// <exception cref="DiagnosticException">The update is limited, and a deployment needs its Preflight.</exception>
    internal void RefuseUncheckedRevert(ObjectReview review)
    {
        var limit = s_limits.FirstOrDefault(option => Has(option));
        if (limit is null || review.NeedPreflight.Count == 0)
            return;

        throw new DiagnosticException(CommandLineErrors.OptionsDontFit.At(
            limit,
            $"This option can skip the check of changes by hand. In {Amounts.List(review.NeedPreflight)}, reverting "
            + "such a change may lose writes, or that couldn't be checked.",
            remedy: "Run the command without this option: it says what would be lost, and asks for your consent."));
    }

    /// <summary>The option with which Pulumi sees what others have changed; empty if it isn't added.</summary>
    private string[] AddRefresh(ObjectReview objects)
    {
        if (objects.Outdated.Count == 0 || !MayAddRefresh)
            return [];
        Console.Error.WriteLine($"Adding --refresh, because the state is outdated: {Amounts.List(objects.Outdated)}.");
        return ["--refresh"];
    }

    private async Task<int> ApplyAsync(
        Stack stack, StackRun run, string[] refresh, UpdateReceipt? receipt, CancellationToken cancellationToken)
    {
        string[] answer = yes || AsksItself ? ["--yes", "--skip-preview"] : [];
        var exit = await RunPulumiAsync(run, [.. refresh, .. answer], cancellationToken);
        if (exit == ExitCodes.Done && receipt is not null && !cancellationToken.IsCancellationRequested)
            await SaveReceiptAsync(stack, receipt, cancellationToken);
        return exit;
    }

    /// <summary>The update has succeeded, so a state that can't be read now doesn't fail the command.</summary>
    private static async Task SaveReceiptAsync(Stack stack, UpdateReceipt receipt, CancellationToken cancellationToken)
    {
        var export = await stack.Cli.ReadAsync(["stack", "export", .. stack.Option], cancellationToken);
        if (export.Succeeded)
            receipt.Save(JsonNode.Parse(export.Output)!);
    }

    /// <summary>Runs the preview, shows it, and asks. Returns the exit code if the command ends here.</summary>
    /// <param name="isApplied">Whether the state is known to be the result of the same declaration.</param>
    private async Task<int?> ReviewAsync(
        StackRun run, string[] refresh, ObjectReview objects, bool isApplied, CancellationToken cancellationToken)
    {
        string[] preview = verb == "destroy" ? ["destroy", "--preview-only"] : ["preview"];
        Plan.BeforePreview(run);
        var result = await run.ReadAsync(
            [.. preview, "--json", "--show-sames", .. refresh, .. options.Where(word => !Is(word, s_notForEffects))],
            cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        if (ShowEffects(result, objects) is not { } summary)
            return ExitCodes.Refused;
        Plan.AfterPreview(run, PreviewDocument.Read(JsonNode.Parse(result.Output)!));
        if (!summary.HasChanges && (IsPreviewOnly || isApplied))
            return ShowPreview(result, summary);
        if (IsPreviewOnly)
            return WantsDetails ? await RunPulumiAsync(run, refresh, cancellationToken) : ShowPreview(result, summary);

        // Check --expect-no-changes here. The Pulumi CLI would check it in its own preview, but that preview is
        // skipped.
        if (summary.HasChanges && Has("--expect-no-changes"))
        {
            throw new DiagnosticException(
                CommandLineErrors.UnwantedEffect.At("--expect-no-changes", "The preview has changes."));
        }

        if (!AsksItself)
            return null;

        Console.WriteLine(summary.Text);
        if (await Confirm!($"Do you want to perform this {(verb == "up" ? "update" : verb)}?", cancellationToken))
            return null;
        Console.Error.WriteLine("Nothing was changed.");
        return ExitCodes.Failed;
    }

    /// <summary>Shows the effects of a preview. If it has failed, shows the errors and returns null.</summary>
    /// <exception cref="DiagnosticException">The effects aren't allowed.</exception>
    private PreviewSummary? ShowEffects(PulumiResult preview, ObjectReview objects)
    {
        if (!preview.Output.StartsWith('{'))
        {
            if (ReportErrors(preview))
                throw new IOException("pulumi printed no preview");
            return null;
        }

        var json = JsonNode.Parse(preview.Output)!;
        var summary = new PreviewSummary(json);
        if (!preview.Succeeded)
        {
            Console.Write(IsJson ? preview.Output : summary.Messages);
            ReportErrors(preview);
            return null;
        }

        var (effects, refusals) = Review(json, [.. objects.Effects]);
        var output = IsJson ? Console.Error : Console.Out;
        output.WriteLine(effects);
        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);
        return summary;
    }

    private int ShowPreview(PulumiResult preview, PreviewSummary summary)
    {
        Console.Write(IsJson ? preview.Output : summary.Text);
        ReportErrors(preview);
        if (!summary.HasChanges || !Has("--expect-no-changes"))
            return ExitCodes.Done;
        Console.Error.WriteLine("error: no changes were expected but changes were proposed");
        return ExitCodes.Failed;
    }

    private async Task<int> RunPulumiAsync(StackRun run, string[] added, CancellationToken cancellationToken)
    {
        var result = await run.ShowAsync([verb, .. options, .. added], cancellationToken);
        return ReportErrors(result) ? ExitCodes.Done : ExitCodes.Failed;
    }

    private async Task<bool> FindClusterAsync(StackRun run, CancellationToken cancellationToken)
    {
        var kubeconfig = await run.SettingAsync("kubernetes:kubeconfig", cancellationToken);
        var context = await run.SettingAsync("kubernetes:context", cancellationToken);
        var hasTerminal = !Console.IsInputRedirected && !Console.IsOutputRedirected;
        var request = new ClusterRequest(verb, kubeconfig, context, yes, MayAsk: hasTerminal, Console.Error.WriteLine)
        {
            ForgetsUnreachable = Environment.GetEnvironmentVariable("PULUMI_K8S_DELETE_UNREACHABLE") is "true" or "1",
        };
        return await guard.EnsureAsync(request, cancellationToken) is not null;
    }

    /// <summary>Shows the errors and warnings of the CLI. Returns whether it succeeded.</summary>
    private static bool ReportErrors(PulumiResult result)
    {
        if (result.Refusal is { } refusal)
            throw new DiagnosticException(refusal);
        Console.Error.Write(result.Errors);
        return result.Succeeded;
    }

    private bool Has(params string[] names) => options.Any(word => Is(word, names));

    /// <summary>The value of an option that is written as "--name=value" or as "--name value".</summary>
    private string? ValueOf(string name)
    {
        var index = Array.FindIndex(options, word => Is(word, [name]));
        if (index < 0)
            return null;
        return options[index].Split('=', 2) is [_, var value] ? value : options.ElementAtOrDefault(index + 1);
    }

    private static bool Is(string word, string[] names) =>
        names.Contains(word.Split('=')[0]) && !word.EndsWith("=false", StringComparison.Ordinal);
}
