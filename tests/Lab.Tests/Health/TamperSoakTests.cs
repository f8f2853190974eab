using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;
using Xunit.Abstractions;

namespace Lab.Tests.Health;

/// <summary>
/// Every tamper of every declared object: status names it, the preview is true, up repairs it or refuses, and no key is
/// lost. TAMPER_SAMPLE=N runs only N random cases of each topology.
/// </summary>
[Trait("Category", "Soak")]
public sealed class TamperSoakTests(ITestOutputHelper output) : ProjectFixture
{
    /// <summary>The findings with which an update doesn't begin.</summary>
    private static readonly string[] s_refusals = ["RI4908", "RI4921"];

    [LabTheory(Timeout = 6 * 60 * 60 * 1000)]
    [InlineData("standalone")]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    [InlineData("twemproxy")]
    [InlineData("zookeeper")]
    public async Task Up_AnyTamper_RepairsOrRefusesAndKeepsTheKeys(string topology)
    {
        var stack = new SmallStack(Project, topology);
        stack.Declare();
        (await Project.UpAsync()).Succeeded();
        await stack.WriteKeysAsync();

        foreach (var (target, tamper, hasManifest) in ChooseCases())
        {
            output.WriteLine($"{tamper} {target}");
            await RunCaseAsync(target, tamper, Tampers.WhyNoFinding(tamper, target.Kind, hasManifest) is null);
            await Project.WaitUntilHealthyAsync();
            await stack.HasKeysAsync();
        }
    }

    private IEnumerable<(DeclaredObject Target, Tamper Tamper, bool HasManifest)> ChooseCases()
    {
        var resources = JsonNode.Parse(File.ReadAllText(Project.StateFile))!["checkpoint"]!["latest"]!["resources"]!;
        var inputs = resources.AsArray().Select(resource => resource!["inputs"]).OfType<JsonNode>().ToList();
        var declaration = SpecJson.Read<Declaration>(
            inputs.Select(input => input[Declaration.InputName]).First(found => found is not null));
        var manifests = inputs.Select(input => $"{input["kind"]} {input["metadata"]?["name"]}").ToHashSet();
        var cases = declaration.Objects.SelectMany(
            target => Tampers.For(target.Kind).Select(tamper => (target, tamper, manifests.Contains($"{target}"))));
        var isSample = int.TryParse(Environment.GetEnvironmentVariable("TAMPER_SAMPLE"), out var count);
        return isSample ? cases.Shuffle().Take(count) : cases;
    }

    private async Task RunCaseAsync(DeclaredObject target, Tamper tamper, bool needsFinding)
    {
        var original = await ObjectBackup.ExportAsync(Project, target.Kind, target.Name);
        await TamperAsync(target, tamper, original);

        var status = await StatusAnswer.ReadAsync(Project);
        var subject = tamper == Tamper.Duplicate ? Tampers.NameOfCopy(target.Name) : $"{target}";
        await Poll.UntilAsync(HasNoticedAsync, Poll.Healing, () => $"{tamper} {target}: {status.Command.Output}");

        var preview = await Project.RunAsync("preview");
        // Only status decrypts the state, so the preview shows an edited Secret as a plain update.
        var isEditedSecret = tamper == Tamper.ChangeField && target.Kind == Kinds.Secret;
        if (needsFinding && !isEditedSecret)
            preview.Says(subject);
        var refusals = await LastingRefusalsAsync(status);
        if (refusals.Length > 0)
            preview.Failed(refusals);

        var up = await Project.UpAsync();
        var mayHaveSeenAStartingPod = tamper == Tamper.ScaleUp && refusals.Length == 0;
        if (preview.Exit != 0 && !mayHaveSeenAStartingPod)
            up.Failed();
        if (tamper == Tamper.Duplicate)
            await Project.KubectlAsync("delete", target.Kind, subject, "--cascade=foreground");
        if (up.Exit == 0)
            return;

        Assert.Matches(@"RI\d{4} ", up.Output);
        await UndoAsync(target, tamper, original);
        (await Project.UpAsync()).Succeeded();

        async Task<bool> HasNoticedAsync()
        {
            if (!needsFinding || (status.Command.Exit != 0 && status.Names(subject)))
                return true;
            status = await StatusAnswer.ReadAsync(Project);
            return false;
        }
    }

    /// <summary>
    /// The refusals that status still reports. A surplus pod that starts counts as a server with data until its agent
    /// answers, so a refusal may end by itself.
    /// </summary>
    private async Task<string[]> LastingRefusalsAsync(StatusAnswer earlier)
    {
        var refusals = s_refusals.Intersect(earlier.Findings.Select(finding => finding.Code)).ToList();
        if (refusals.Count == 0)
            return [];
        var status = await StatusAnswer.ReadAsync(Project);
        return [.. refusals.Intersect(status.Findings.Select(finding => finding.Code))];
    }

    private async Task TamperAsync(DeclaredObject target, Tamper tamper, JsonObject original)
    {
        var keepsPods = tamper == Tamper.DeleteWithOrphans || Tampers.Replaces(tamper, target.Kind);
        if (keepsPods || tamper == Tamper.Delete)
            await Project.KubectlAsync("delete", target.Kind, target.Name, Cascade(keepsPods));
        if (tamper is Tamper.Delete or Tamper.DeleteWithOrphans)
            return;

        await ObjectBackup.RestoreAsync(Project, Tampers.Edit(tamper, target.Kind, original));
        if (tamper == Tamper.MarkForDeletion)
            await Project.KubectlAsync("delete", target.Kind, target.Name, "--wait=false");
    }

    private async Task UndoAsync(DeclaredObject target, Tamper tamper, JsonObject original)
    {
        if (tamper == Tamper.MarkForDeletion)
        {
            const string Patch = """{"metadata":{"finalizers":null}}""";
            await Project.KubectlAsync("patch", target.Kind, target.Name, "--type=merge", "-p", Patch);
        }
        else if (tamper == Tamper.ChangeSelector && Tampers.IsWorkload(target.Kind))
        {
            await Project.KubectlAsync("delete", target.Kind, target.Name, Cascade(target.Kind == Kinds.StatefulSet));
        }
        else if (tamper != Tamper.Duplicate)
        {
            await ObjectBackup.RestoreAsync(Project, original);
        }
    }

    private static string Cascade(bool keepsPods) => keepsPods ? "--cascade=orphan" : "--cascade=background";
}
