using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Engine;

/// <summary>A stack of a project, and the CLI that works on it.</summary>
internal sealed record Stack(PulumiCli Cli, Project Project, string Name)
{
    public string[] Option => ["--stack", Name];

    /// <summary>Whether this is the stack dev of the RedisInfra repository, by whichever path it was reached.</summary>
    public bool IsDevStackOfClone =>
        Name.Split('/')[^1] == "dev" && File.Exists(Path.Combine(Project.Folder, Repository.Solution));

    /// <summary>False for Pulumi Cloud, whose server keeps runs apart instead.</summary>
    public bool HasLockFiles => Cli.Variables.GetValueOrDefault(PulumiEnvironment.Backend) is { } backend
        && !backend.StartsWith("http", StringComparison.Ordinal);

    /// <summary>The beginning of the URNs of its resources.</summary>
    public string UrnPrefix => $"urn:pulumi:{Name.Split('/')[^1]}::{Project.File.Text("name")}";

    /// <summary>A file name that is the same for all runs on this stack, in whichever folder they start.</summary>
    public string Key
    {
        get
        {
            var backend = Cli.Variables.GetValueOrDefault(PulumiEnvironment.Backend);
            var identity = $"{backend}\n{Project.File.Text("name")}\n{Name.Split('/')[^1]}";
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)))[..16];
        }
    }

    /// <summary>The stack that a command line names.</summary>
    public static Task<Stack> FindAsync(ParseResult parsed, CancellationToken cancellationToken) =>
        FindAsync(ProjectFolder.Read(parsed), parsed.GetValue(CommonOptions.Stack), cancellationToken);

    /// <summary>The named stack; else the stack in PULUMI_STACK, the selected stack, or the only stack.</summary>
    /// <exception cref="DiagnosticException">RI1001: there is no project. RI6025: no stack is selected.</exception>
    public static async Task<Stack> FindAsync(string folder, string? name, CancellationToken cancellationToken)
    {
        var project = new Project(folder);
        if (!File.Exists(project.File.Path))
            throw new DiagnosticException(StackFileErrors.NoProject.At(folder));

        var cli = await PulumiCli.OpenAsync(project, cancellationToken);
        name ??= Environment.GetEnvironmentVariable("PULUMI_STACK") is { Length: > 0 } named ? named : null;
        if (name is not null)
            return new(cli, project, name);
        if (await cli.ReadAsync(["stack", "--show-name", "-Q"], cancellationToken) is { Succeeded: true } selected)
            return new(cli, project, selected.Output.Trim());
        var known = await KnownAsync(cli, project, cancellationToken);
        if (known is [var only])
            return new(cli, project, only);
        throw new DiagnosticException(CommandLineErrors.UnknownStack.At(
            folder, $"No stack is selected. The project has these stacks: {Listed(known)}.",
            remedy: "Name a stack with --stack, or select it with `redisinfra stack select`. `redisinfra stack init` "
                + "creates a stack."));
    }

    /// <summary>Exports the state for a command that needs to understand it.</summary>
    /// <exception cref="DiagnosticException">RI5003, and the errors of <see cref="ExportAsync"/>.</exception>
    public async Task<JsonNode> ReadAsync(bool mayCreate, string[] options, CancellationToken cancellationToken)
    {
        var state = await ExportAsync(mayCreate, options, cancellationToken);
        StateResource.RequireReadable(state);
        return state;
    }

    /// <summary>Reads the state, as <c>pulumi stack export</c> prints it.</summary>
    /// <param name="mayCreate">Whether a stack that has only a file is created.</param>
    /// <param name="options">Options of that command.</param>
    /// <exception cref="DiagnosticException">RI6025: there is no such stack. RI6023: it can't be read.</exception>
    public async Task<JsonNode> ExportAsync(bool mayCreate, string[] options, CancellationToken cancellationToken)
    {
        var export = await Cli.ReadAsync(["stack", "export", .. options, .. Option], cancellationToken);
        if (export.Succeeded || !export.Errors.Contains("no stack named", StringComparison.Ordinal))
            return JsonNode.Parse(export.Required("stack export"))!;
        if (!mayCreate || !File.Exists(Project.FileOf(Name)))
            throw new DiagnosticException(Unknown(await KnownAsync(Cli, Project, cancellationToken)));

        var backend = Cli.Variables.GetValueOrDefault(PulumiEnvironment.Backend);
        if (Passphrase.RefuseEmpty(backend, Environment.GetEnvironmentVariable(Passphrase.Variable)) is { } refusal)
            throw new DiagnosticException(refusal);

        // Restore the stack file after "stack init", which writes this machine's salt into it. A team shares that file.
        var text = await File.ReadAllBytesAsync(Project.FileOf(Name), cancellationToken);
        var created = await Cli.ReadAsync(["stack", "init", "--no-select", .. Option], cancellationToken);
        await File.WriteAllBytesAsync(Project.FileOf(Name), text, CancellationToken.None);
        created.Required("stack init");
        return new JsonObject();
    }

    private Diagnostic Unknown(IReadOnlyList<string> known)
    {
        var where = $"stack \"{Name}\"";
        if (File.Exists(Project.FileOf(Name)))
        {
            return CommandLineErrors.UnknownStack.At(
                where, "Only the file of this stack exists.", remedy: $"`redisinfra up --stack {Name}` creates it.");
        }

        var suggestion = Spelling.Nearest(Name, known) is { } meant ? $"Did you mean \"{meant}\"? " : "";
        return CommandLineErrors.UnknownStack.At(
            where, $"The stack doesn't exist. The project has these stacks: {Listed(known)}.",
            remedy: $"{suggestion}`redisinfra stack init {Name}` creates the stack.");
    }

    private static string Listed(IReadOnlyList<string> names) => names.Count == 0 ? "none" : string.Join(", ", names);

    private static async Task<IReadOnlyList<string>> KnownAsync(
        PulumiCli cli, Project project, CancellationToken cancellationToken)
    {
        var list = (await cli.ReadAsync(["stack", "ls", "--json"], cancellationToken)).Required("stack ls");
        var created = JsonNode.Parse(list)!.AsArray().Select(stack => (string)stack!["name"]!);
        return [.. created.Union(project.Stacks).Order(StringComparer.Ordinal)];
    }
}
