using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Construction;

/// <summary>examples/typescript with its packages and a stack, in the folder of a project.</summary>
internal sealed class NodeProject(CliProject project)
{
    private string Folder => Path.Combine(Path.GetDirectoryName(project.StackFile)!, "typescript");

    /// <param name="main">A program in the folder of these tests; null for the example.</param>
    public static async Task<NodeProject> CreateAsync(CliProject project, NodePackages packages, string? main = null)
    {
        var tests = Path.Combine(Repository.Root, "tests/Lab.Tests/Construction");
        var created = new NodeProject(project);
        Directory.CreateDirectory(created.Folder);
        string[] files =
        [
            .. Directory.EnumerateFiles(NodePackages.Example),
            .. Directory.EnumerateFiles(tests, "*.js"),
            Path.Combine(tests, "pulumi-language-nodejs"),
        ];
        foreach (var file in files)
            File.Copy(file, Path.Combine(created.Folder, Path.GetFileName(file)));
        Directory.CreateSymbolicLink(Path.Combine(created.Folder, "node_modules"), packages.Modules);
        if (main is not null)
            await File.AppendAllTextAsync(Path.Combine(created.Folder, "Pulumi.yaml"), $"main: {main}\n");
        // Pulumi's own language host comes first, if it is installed.
        project.Environment["PATH"] = $"{packages.SearchPath}:{created.Folder}";
        project.Environment["CONTEXT"] = Lab.Context;
        (await created.RunAsync($"""
            pulumi stack init trial
            pulumi config set-all --plaintext kubernetes:namespace={project.Namespace} \
              --plaintext kubernetes:context={Lab.Context}
            """)).Succeeded();
        return created;
    }

    /// <summary>Runs commands in the folder, with node and plain <c>pulumi</c>.</summary>
    public async Task<CliResult> RunAsync(string script)
    {
        // The language host is on the PATH.
        const string Setup = "eval \"$(\"$0\" setup)\"\nunset PULUMI_IGNORE_AMBIENT_PLUGINS";
        await using var run = new CliRun(
            "sh", ["-ec", $"cd \"$1\"\n{Setup}\n{script}", CliRun.Launcher, Folder], project.Environment);
        return await run.EndAsync(2 * CliProject.Limit);
    }

    /// <summary>The resources in the state, by name and the end of their type: "Secret shop".</summary>
    public async Task<ILookup<string, JsonNode>> StateAsync()
    {
        (await RunAsync("pulumi stack export --file state.json")).Succeeded();
        var state = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(Folder, "state.json")))!;
        return state["deployment"]!["resources"]!.AsArray().Select(resource => resource!).ToLookup(
            resource => $"{$"{resource["type"]}".Split(':')[^1]} {$"{resource["urn"]}".Split("::")[^1]}");
    }
}
