using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// up, preview, refresh or destroy: finds the cluster, cleans up after a killed run, shows the preview with its
/// effects, asks, and then leaves the work to the Pulumi CLI.
/// </summary>
/// <param name="options">The options for the CLI.</param>
/// <param name="yes">Whether to skip the confirmation.</param>
internal sealed class Update(string verb, string[] options, bool yes, ClusterChooser chooser, IAnsiConsole console)
{
    /// <summary>The limit for the previews of one command, if other runs keep changing the stack.</summary>
    private const int MaxPreviews = 3;

    /// <summary>The rows that the question needs below the preview.</summary>
    private const int QuestionRows = 2;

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

    /// <summary>The messages of the last preview.</summary>
    private IReadOnlyList<PreviewMessage> _previewed = [];

    public PreviewReporter Reporter { get; init; } = new(failOn: [], markdown: null);

    /// <summary>The files in which the plan is saved, or from which it comes.</summary>
    public PlanHandover Plan { get; init; } = new();

    private bool SkipsPreview => Has("--skip-preview", "-f");

    private bool IsJson => Has("--json", "-j");

    private bool IsPreviewOnly => verb == "preview" || Has("--preview-only");

    /// <summary>Whether an option asks for details that only the CLI's own display of a preview has.</summary>
    private bool WantsDetails => Has(s_details);

    private bool IsInteractive => console.Profile.Capabilities.Interactive && !IsJson && !Has("--non-interactive");

    /// <summary>Whether the terminal can redraw lines, and no option asks for Pulumi's own display.</summary>
    private bool IsLive => IsInteractive && console.Profile.Capabilities.Ansi && !Has("--debug", "-d");

    private bool IsUnattended => yes || Environment.GetEnvironmentVariable("PULUMI_SKIP_CONFIRMATIONS") is not null;

    /// <summary>
    /// Whether redisinfra asks for the confirmation instead of the Pulumi CLI, which only asks after running its own
    /// preview.
    /// </summary>
    private bool AsksItself => IsInteractive && !IsUnattended && !IsPreviewOnly;

    private string[] PreviewCommand => verb == "destroy" ? ["destroy", "--preview-only"] : ["preview"];

    /// <summary>Whether the user has neither decided about a refresh, nor limited the update.</summary>
    internal bool MayAddRefresh => !Has("--target", "-t", "--target-replace")
        && !options.Any(word => word.Split('=')[0] is "--refresh" or "-r");

    public async Task<int> RunAsync(string folder, string? name, CancellationToken cancellationToken)
    {
        if ((Reporter.IsAsked || Plan.Followed is not null) && SkipsPreview)
        {
            throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
                "--skip-preview", "--fail-on, --markdown and a saved plan need the preview.",
                remedy: "Remove one of the options."));
        }

        var stack = await Stack.FindAsync(folder, name, cancellationToken);
        // Only an "up" without options uses a receipt, because an option may limit the update, or add to the
        // declaration.
        var receipt = verb == "up" && options.Length == 0
            ? UpdateReceipt.Find(stack, Path.Combine(UserCache.Folder, "receipts")) : null;
        var file = ValuesOf("--config-file").LastOrDefault() is { } other ? Path.Combine(folder, other) : null;
        var settings = YamlFile.Read(file ?? stack.Project.FileOf(stack.Name));
        if (ClearPasswords.In(settings) is { } clear)
            Terminal.Report($"warning: {clear}");
        var state = await stack.ReadAsync(mayCreate: verb is "up" or "preview", [], cancellationToken);
        PulumiSdk.Current.RequireSameAsIn(state);
        using var run = new StackRun(stack, state, settings, file is not null || Has("--config", "-c"));
        if (Has("--expect-no-changes"))
            run.SetVariable(FillSwitch.Variable, "true");
        var overrides = ValuesOf("--config", "-c");
        var cluster = await UpdateCluster.FindAsync(chooser, run, verb, yes, overrides, cancellationToken);
        if (!IsPreviewOnly && await run.RecoverAsync(cluster.Answers, cancellationToken))
            state = await stack.ReadAsync(mayCreate: false, [], cancellationToken);
        if (verb == "destroy" && cluster.Answers)
            await MentionFlushesAsync(state, cancellationToken);

        for (var previews = 1; previews <= MaxPreviews; previews++)
        {
            var objects = cluster.Answers
                ? await CheckDriftAsync(stack, state, cancellationToken)
                : DriftCheck.None;
            var refresh = AddRefresh(objects);
            if (verb == "refresh" || SkipsPreview)
            {
                Terminal.Report(await cluster.DescribeAsync(state, cancellationToken));
                string[] answer = yes && !IsPreviewOnly ? ["--yes"] : [];
                var isLive = IsLive && answer.Length > 0 && verb != "refresh" && !WantsDetails;
                return await RunPulumiAsync(run, [.. refresh, .. answer], isLive, cancellationToken);
            }

            // An update with a refresh must run even without changes, because a preview doesn't write the state.
            var isApplied = refresh.Length == 0 && receipt is not null && receipt.Matches(state);
            if (await ReviewAsync(run, cluster, refresh, objects, isApplied, cancellationToken) is { } earlyExit)
                return earlyExit;

            // The stack isn't locked during the preview or while the user thinks, so somebody else may have updated it.
            var current = await stack.ReadAsync(mayCreate: false, [], cancellationToken);
            if (StateResource.AreSameIn(state, current))
                return await ApplyAsync(stack, run, refresh, receipt, cancellationToken);
            Terminal.Report("The stack has changed since this preview, so it needs a new preview.");
            state = current;
        }

        throw StackRun.OtherRun("Another run keeps changing the stack.");
    }

    private static async Task MentionFlushesAsync(JsonNode state, CancellationToken cancellationToken)
    {
        var deployments = DeployedComponent.AllIn(StateResource.AllIn(state));
        foreach (var sentence in await DestroyedFlushes.DescribeAsync(deployments, cancellationToken))
            Terminal.Report(sentence);
    }

    /// <summary>Compares the Kubernetes objects with the state, for up and preview.</summary>
    /// <exception cref="DiagnosticException">Reverting a change would delete pods or volumes.</exception>
    private async Task<DriftCheck> CheckDriftAsync(
        Stack stack, JsonNode state, CancellationToken cancellationToken)
    {
        if (verb is not ("up" or "preview"))
            return DriftCheck.None;

        var resources = StateResource.AllIn(state);
        if (resources.Any(resource => resource.HasEncryptedLocation))
        {
            var revealed = await stack.ReadAsync(mayCreate: false, ["--show-secrets"], cancellationToken);
            resources = StateResource.AllIn(revealed);
        }

        var drift = await DriftCheck.ObserveAsync(DeployedComponent.AllIn(resources), cancellationToken);
        if (drift.Refusals.Count > 0)
            throw new DiagnosticException(drift.Refusals);
        RefuseUncheckedRevert(drift);
        return drift;
    }

    /// <summary>
    /// Pulumi doesn't check the resources that an update leaves out, so it could revert a change without the Preflight.
    /// That doesn't need a refresh: any update of an object reverts its declared fields.
    /// </summary>
    /// <exception cref="DiagnosticException">The update is limited, and a deployment needs its Preflight.</exception>
    internal void RefuseUncheckedRevert(DriftCheck drift)
    {
        var limit = s_limits.FirstOrDefault(option => Has(option));
        if (limit is null || drift.NeedPreflight.Count == 0)
            return;

        throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
            limit,
            $"This option can skip the check of changes by hand. In {Amounts.List(drift.NeedPreflight)}, reverting "
            + "such a change may lose writes, or that couldn't be checked.",
            remedy: "Run the command without this option: it says what would be lost, and asks for your consent."));
    }

    /// <summary>The option with which Pulumi sees what others have changed; empty if it isn't added.</summary>
    private string[] AddRefresh(DriftCheck objects)
    {
        if (objects.Outdated.Count == 0 || !MayAddRefresh)
            return [];
        Terminal.Report($"Adding --refresh, because the state is outdated: {Amounts.List(objects.Outdated)}.");
        return ["--refresh"];
    }

    private async Task<int> ApplyAsync(
        Stack stack, StackRun run, string[] refresh, UpdateReceipt? receipt, CancellationToken cancellationToken)
    {
        string[] answer = yes || AsksItself ? ["--yes", "--skip-preview"] : [];
        var exit = await RunPulumiAsync(run, [.. refresh, .. answer], IsLive && answer.Length > 0, cancellationToken);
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
        StackRun run, UpdateCluster cluster, string[] refresh, DriftCheck objects, bool isApplied,
        CancellationToken cancellationToken)
    {
        Plan.BeforePreview(run);
        var result = await PreviewAsync(run, refresh, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        if (await AcceptAsync(result, cluster, objects, cancellationToken) is not var (document, report))
            return ExitCodes.Refused;
        Plan.AfterPreview(run, document);
        _previewed = document.Messages;

        var endsHere = IsPreviewOnly || (isApplied && report.Changes.IsEmpty);
        if (!endsHere && !IsInteractive)
        {
            // Pulumi's log of the update has the notes.
            Show($"{Format(report with { Notes = [] })}\n");
        }
        else if (!await ShowPreviewAsync(run, refresh, result, report, cancellationToken))
        {
            return ExitCodes.Failed;
        }

        // The Pulumi CLI would check --expect-no-changes in its own preview, but that preview is skipped.
        if (!report.Changes.IsEmpty && Has("--expect-no-changes"))
            return RejectChanges();
        if (endsHere)
            return ExitCodes.Done;
        if (IsInteractive)
            console.WriteLine();

        var question = $"Do you want to {(verb == "up" ? "update" : verb)} the stack {run.Stack.Name}?";
        if (!AsksItself || await Confirmation.AskAsync(console, question, defaultAnswer: false, cancellationToken))
            return null;
        Terminal.Report("Nothing was changed.");
        return ExitCodes.Failed;
    }

    private Task<PulumiResult> PreviewAsync(StackRun run, string[] refresh, CancellationToken cancellationToken)
    {
        string[] arguments = [.. PreviewCommand, "--json", "--show-sames", .. refresh, .. Without(s_notForEffects)];
        if (!IsLive)
            return run.ReadAsync(arguments, cancellationToken);
        return console.Status().StartAsync(
            $"Previewing the stack {Markup.Escape(run.Stack.Name)}", _ => run.ReadAsync(arguments, cancellationToken));
    }

    /// <summary>Reviews a preview. If it has failed or is refused, shows the errors and returns null.</summary>
    private async Task<(PreviewDocument Document, PreviewReport Report)?> AcceptAsync(
        PulumiResult preview, UpdateCluster cluster, DriftCheck objects, CancellationToken cancellationToken)
    {
        if (!preview.Output.StartsWith('{'))
        {
            if (ReportErrors(preview))
                throw new IOException("pulumi printed no preview");
            Reporter.AddFailure(preview.Errors);
            return null;
        }

        var document = PreviewDocument.Read(JsonNode.Parse(preview.Output)!) with
        {
            Workloads = objects.Workloads,
            IsUnfolded = Has("--diff"),
        };
        var target = await cluster.DescribeAsync(document, cancellationToken);
        var losses = new RestartLosses(ProviderEnvironment.System(CancellationToken.None), objects.Clusters);
        var known = await losses.AddToAsync(objects.ReportFor(document), document, cancellationToken);
        if (!preview.Succeeded && !document.Messages.Any(message => message.IsError))
            known = known with { Refusals = ["error: the preview has failed"] };
        var report = Reporter.Review(document, known with { Target = target });
        if (!report.IsRefused)
            return (document, report);

        if (IsJson && !preview.Succeeded)
            Console.Write(preview.Output);
        var isBrief = IsInteractive || preview.Succeeded;
        Terminal.Report(Format(isBrief ? report.WithoutOwnNotes() : report).TrimEnd());
        ReportErrors(preview);
        return null;
    }

    /// <summary>Shows a preview. Returns false if a second preview for details fails.</summary>
    private async Task<bool> ShowPreviewAsync(
        StackRun run, string[] refresh, PulumiResult preview, PreviewReport report, CancellationToken cancellationToken)
    {
        if (WantsDetails && !report.Changes.IsEmpty && !IsJson)
        {
            var passed = Without([.. s_notForEffects.Except(s_details)]);
            if (!ReportErrors(await run.ShowAsync([.. PreviewCommand, .. refresh, .. passed], cancellationToken)))
                return false;
            Show($"\n{Format(report)}");
            return true;
        }

        ReportErrors(preview);
        if (IsJson)
            Console.Write(preview.Output);
        Show(Format(report));
        return true;
    }

    private string Format(PreviewReport report) =>
        report.ToText(console.Profile.Width, IsInteractive ? console.Profile.Height - QuestionRows : int.MaxValue);

    /// <summary>A preview fails like Pulumi's own, and an update is refused.</summary>
    private int RejectChanges()
    {
        if (!IsPreviewOnly)
        {
            throw new DiagnosticException(
                CommandLineErrors.UnwantedEffect.At("--expect-no-changes", "The preview has changes."));
        }

        Terminal.Report("error: no changes were expected but changes were proposed");
        return ExitCodes.Failed;
    }

    /// <summary>With --json, the standard output only has Pulumi's documents.</summary>
    private void Show(string text)
    {
        if (IsJson)
            Terminal.Report(text);
        else
            console.Write(new Prose(text));
    }

    /// <param name="isLive">Whether <see cref="LiveUpdate"/> replaces Pulumi's display. Pulumi can't ask then.</param>
    private async Task<int> RunPulumiAsync(
        StackRun run, string[] added, bool isLive, CancellationToken cancellationToken)
    {
        var result = isLive
            ? await run.FollowAsync(
                [verb, .. Without(s_details), .. added, "--json", "--color=never"], ShowLiveAsync, cancellationToken)
            : await run.ShowAsync([verb, .. options, .. added], cancellationToken);
        if (ReportErrors(result))
            return ExitCodes.Done;
        if (cancellationToken.IsCancellationRequested)
            Terminal.Report("Interrupted. The finished steps are kept, and running the command again continues.");
        return ExitCodes.Failed;

        Task ShowLiveAsync(TextReader events) => LiveUpdate.ShowAsync(
            console, new(_previewed, TimeProvider.System) { ShowsOutputs = !Has("--suppress-outputs") }, events,
            isStopping: () => cancellationToken.IsCancellationRequested);
    }

    /// <summary>Shows the errors and warnings of the CLI. Returns whether it succeeded.</summary>
    private static bool ReportErrors(PulumiResult result)
    {
        if (result.Refusal is { } refusal)
            throw new DiagnosticException(refusal);
        Terminal.Report(result.Errors);
        return result.Succeeded;
    }

    private bool Has(params string[] names) => options.Any(word => Is(word, names));

    private IEnumerable<string> Without(string[] names) => options.Where(word => !Is(word, names));

    /// <summary>The values of an option, each written as "--name=value" or as "--name value".</summary>
    private IEnumerable<string> ValuesOf(params string[] names)
    {
        foreach (var (index, word) in options.Index().Where(option => Is(option.Item, names)))
        {
            if (word.Split('=', 2) is [_, var value])
                yield return value;
            else if (index + 1 < options.Length)
                yield return options[index + 1];
        }
    }

    private static bool Is(string word, string[] names) =>
        names.Contains(word.Split('=')[0]) && !word.EndsWith("=false", StringComparison.Ordinal);
}
