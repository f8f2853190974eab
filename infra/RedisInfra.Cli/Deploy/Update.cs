using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// up, preview, refresh or destroy: finds the cluster, cleans up after a killed run, shows the effects, and then leaves
/// the work to the Pulumi CLI.
/// </summary>
/// <param name="verb">The command.</param>
/// <param name="options">The options for the CLI.</param>
/// <param name="yes">Whether nothing is asked.</param>
/// <param name="guard">Finds the cluster.</param>
internal sealed class Update(string verb, string[] options, bool yes, ClusterGuard guard)
{
    /// <summary>Options that the preview for the effects doesn't have, or must not get.</summary>
    private static readonly string[] s_notForEffects =
        ["--continue-on-error", "--expect-no-changes", "--remove", "--show-full-output", "--diff"];

    /// <summary>The effects of a preview as text; and why the command is refused, if it is.</summary>
    public required Func<JsonNode, (string Text, string? Refusal)> Review { get; init; }

    /// <summary>Whether an option depends on the effects.</summary>
    public required bool NeedsReview { get; init; }

    private bool SkipsPreview => Has("--skip-preview", "-f");

    private bool IsJson => Has("--json", "-j");

    private bool OnlyLooks => verb == "preview" || Has("--preview-only");

    public async Task<int> RunAsync(string folder, string? name, CancellationToken cancellationToken)
    {
        if (NeedsReview && SkipsPreview)
        {
            throw new DiagnosticException(new Diagnostic(
                "RI6036", "--fail-on and --markdown", "they need the preview", "--skip-preview is set, too",
                "Remove one of them"));
        }

        var stack = await Stack.FindAsync(folder, name, cancellationToken);
        Console.Error.WriteLine(PulumiEnvironment.Describe(stack.Cli.Path));
        var file = ValueOf("--config-file") is { } other ? Path.Combine(folder, other) : null;
        var settings = YamlFile.Read(file ?? stack.Project.FileOf(stack.Name));
        if (ClearPasswords.In(settings) is { } clear)
            Console.Error.WriteLine($"warning: {clear}");
        var state = await stack.ReadAsync(mayCreate: verb is "up" or "preview", [], cancellationToken);
        using var run = new StackRun(stack, state, settings, file is not null || Has("--config", "-c"));
        var hasCluster = await FindClusterAsync(run, cancellationToken);
        if (!OnlyLooks)
            await run.RecoverAsync(hasCluster, cancellationToken);

        var reviews = verb != "refresh" && !SkipsPreview;
        if (reviews && await ReviewAsync(run, cancellationToken) is { } exit)
            return exit;
        // Whoever is asked sees the steps first. Others have no use for a second preview.
        string[] answer = !yes || OnlyLooks ? [] : reviews ? ["--yes", "--skip-preview"] : ["--yes"];
        var result = await run.ShowAsync([verb, .. options, .. answer], cancellationToken);
        return Tell(result) ? ExitCodes.Done : ExitCodes.Failed;
    }

    /// <summary>Shows the effects. Returns the exit code if the command ends here.</summary>
    private async Task<int?> ReviewAsync(StackRun run, CancellationToken cancellationToken)
    {
        string[] preview = verb == "destroy" ? ["destroy", "--preview-only"] : ["preview"];
        var result = await run.ReadAsync(
            [.. preview, "--json", "--show-sames", .. options.Where(word => !Is(word, s_notForEffects))],
            cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        if (!result.Output.StartsWith('{'))
            return Tell(result) ? throw new IOException("pulumi printed no preview") : ExitCodes.Refused;

        var json = JsonNode.Parse(result.Output)!;
        var summary = new PreviewSummary(json);
        if (!result.Succeeded)
        {
            Console.Write(IsJson ? result.Output : summary.Messages);
            Tell(result);
            return ExitCodes.Refused;
        }

        var (effects, refusal) = Review(json);
        (IsJson ? Console.Error : Console.Out).WriteLine(effects);
        if (refusal is not null)
            throw new RefusedException(refusal);
        // The CLI would find out by its own preview, which an update that asks nothing skips.
        if (summary.HasChanges && !OnlyLooks && Has("--expect-no-changes"))
            throw new RefusedException("RI6051 --expect-no-changes: nothing was changed: the preview has changes.");
        if (!OnlyLooks || summary.HasChanges)
            return null;
        // A second preview would only say the same.
        Console.Write(IsJson ? result.Output : summary.Messages + summary.Unchanged);
        Tell(result);
        return ExitCodes.Done;
    }

    private async Task<bool> FindClusterAsync(StackRun run, CancellationToken cancellationToken)
    {
        var request = new ClusterRequest(
            verb, await run.SettingAsync("kubernetes:kubeconfig", cancellationToken),
            await run.SettingAsync("kubernetes:context", cancellationToken), yes,
            MayAsk: !Console.IsInputRedirected && !Console.IsOutputRedirected, Console.Error.WriteLine)
        {
            ForgetsUnreachable = Environment.GetEnvironmentVariable("PULUMI_K8S_DELETE_UNREACHABLE") is "true" or "1",
        };
        return await guard.EnsureAsync(request, cancellationToken) is not null;
    }

    /// <summary>Shows the errors and warnings of the CLI. Returns whether it succeeded.</summary>
    private static bool Tell(PulumiResult result)
    {
        if (result.Refusal is { } refusal)
            throw new DiagnosticException(refusal);
        Console.Error.Write(result.Errors);
        return result.Succeeded;
    }

    private bool Has(params string[] names) => options.Any(word => Is(word, names));

    private string? ValueOf(string name) => Array.FindIndex(options, word => Is(word, [name])) is >= 0 and var at
        ? options[at].Split('=', 2).Concat(options[(at + 1)..]).ElementAtOrDefault(1) : null;

    private static bool Is(string word, string[] names) =>
        names.Contains(word.Split('=')[0]) && !word.EndsWith("=false", StringComparison.Ordinal);
}
