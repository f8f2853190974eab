using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// Binds an update to the preview that was shown: to the command's own preview, or with <c>--plan</c> to the preview of
/// another command. The provider compares the plan with the servers, and this class compares it with the declaration.
/// </summary>
/// <param name="SaveTo">The file of <c>--save-plan</c>; null for none.</param>
/// <param name="Followed">The file of <c>--plan</c>; null for none.</param>
internal sealed record PlanHandover(string? SaveTo = null, string? Followed = null)
{
    private const string OwnFile = "plan.json";

    /// <summary>Tells the provider of the next preview where its plans go, and which plans it follows.</summary>
    /// <exception cref="DiagnosticException">The followed file can't be read, or is for something else.</exception>
    public void BeforePreview(StackRun run)
    {
        if (Followed is not null)
        {
            var saved = SavedPlan.Read(Followed, File.ReadAllText);
            saved.RequireStack(Followed, run.Stack.UrnPrefix);
            RequireConfiguration(saved, run);
        }

        var own = run.TemporaryFile(OwnFile);
        File.Delete(own);
        run.SetVariable(SavedPlan.SaveVariable, own);
        run.SetVariable(SavedPlan.FollowVariable, Followed ?? "");
    }

    /// <summary>Checks or saves the plan of a preview, and makes the following commands of the run follow it.</summary>
    /// <exception cref="DiagnosticException">The followed plan doesn't fit, or the plan can't be saved.</exception>
    public void AfterPreview(StackRun run, PreviewDocument preview)
    {
        if (Followed is not null)
        {
            var saved = SavedPlan.Read(Followed, File.ReadAllText);
            // The preview has written the values of --config into the stack file.
            RequireConfiguration(saved, run);
            if (Mismatch(saved, preview) is { } mismatch)
                throw new DiagnosticException(ServerErrors.PlanUnusable.At(Followed, mismatch));
            return;
        }

        var own = run.TemporaryFile(OwnFile);
        var shown = File.Exists(own) ? SavedPlan.Read(own, File.ReadAllText) : SavedPlan.Empty(run.Stack.UrnPrefix);
        var text = (shown with { Configuration = DigestOfConfiguration(run), Steps = StepsOf(preview) }).ToJson();
        // Pulumi may preview again, and then writes to the own file while it follows this copy.
        var reviewed = run.TemporaryFile("reviewed.json");
        Write(reviewed, text);
        run.SetVariable(SavedPlan.FollowVariable, reviewed);
        if (SaveTo is null)
            return;
        Write(SaveTo, text);
        Console.Error.WriteLine($"The plan is saved. To run it: redisinfra up -s {run.Stack.Name} --plan {SaveTo}");
    }

    /// <summary>The operations of each resource that changes.</summary>
    internal static ImmutableSortedDictionary<string, ImmutableArray<string>> StepsOf(PreviewDocument preview) =>
        Changes(preview).GroupBy(step => step.Urn, step => step.Op)
            .ToImmutableSortedDictionary(ops => ops.Key, ops => ops.ToImmutableArray(), StringComparer.Ordinal);

    /// <summary>
    /// Why a preview doesn't belong to a saved plan; null if it does. It may have fewer steps than the plan, because an
    /// interrupted update continues with the same file.
    /// </summary>
    internal static string? Mismatch(SavedPlan saved, PreviewDocument preview)
    {
        if (saved.Steps is not { } planned)
            return null;
        if (!planned.IsEmpty && !Changes(preview).Any())
            return "The plan has changes, and none of them is left to do. It may have been carried out already.";

        var unplanned = Changes(preview).Where(step => !IsPlanned(step)).Select(step => $"{step.Op} {step.Name}")
            .ToList();
        return unplanned.Count == 0 ? null : $"These steps aren't in the plan: {Amounts.List(unplanned)}.";

        bool IsPlanned(PlannedStep step)
        {
            // Our own resources update themselves to check servers, and to finish what an interruption has left.
            if (step.Op == "update" && PlannedStep.IsOwn(step.Type) && !planned.IsEmpty)
                return true;
            // What is left of a creation or a replacement may be another operation, but never a new deletion.
            return planned.TryGetValue(step.Urn, out var ops)
                && (ops.Contains(step.Op) || (step.Op is "create" or "update" && !ops.Contains("delete")));
        }
    }

    private void RequireConfiguration(SavedPlan saved, StackRun run)
    {
        if (saved.Configuration is not null && saved.Configuration != DigestOfConfiguration(run))
        {
            throw new DiagnosticException(ServerErrors.PlanUnusable.At(
                Followed!, "The stack's configuration has changed since the plan was saved."));
        }
    }

    private static string DigestOfConfiguration(StackRun run) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(run.ReadConfiguration())));

    private static IEnumerable<PlannedStep> Changes(PreviewDocument preview) =>
        preview.Steps.Where(step => step.Op is not ("same" or "read"));

    private static void Write(string path, string text)
    {
        try
        {
            File.WriteAllText(path, text);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new DiagnosticException(
                ServerErrors.PlanUnusable.At(path, $"The file can't be written: {exception.Message}"));
        }
    }
}
