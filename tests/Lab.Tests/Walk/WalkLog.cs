using RedisInfra.Cli.Common;

namespace Lab.Tests.Walk;

/// <summary>
/// Runs the commands of a round in a shell, and records them in a folder: commands.sh has the lines to paste, with the
/// numbered stack files beside it, and output.txt has what they printed.
/// </summary>
internal sealed class WalkLog(CliProject project, string folder)
{
    private readonly List<StackText> _files = [];
    private StackText? _current;

    public string Commands => File.ReadAllText(Path.Combine(folder, "commands.sh"));

    public async Task BeginAsync()
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory(folder);
        File.Copy(Path.Combine(project.Folder, "Pulumi.yaml"), Path.Combine(folder, "Pulumi.yaml"));
        var variables = project.Environment;
        variables["PATH"] = $"{Repository.Root}:{Environment.GetEnvironmentVariable("PATH")}";
        variables["PULUMI_STACK"] = CliProject.Stack;
        variables["NS"] = project.Namespace;
        Add($"cd {folder} && mkdir state");
        string[] names = ["KUBECONFIG", "NS", "PULUMI_STACK", "PULUMI_CONFIG_PASSPHRASE"];
        Add($"export {string.Join(' ', names.Select(name => $"{name}='{variables[name]}'"))}");
        Add($"export PATH={Repository.Root}:$PATH PULUMI_BACKEND_URL=file://$PWD/state");
        Add("kubectl create namespace $NS");
        string[] preparations =
        [
            $"mkdir -p -m 777 {Lab.NfsExport}/$NS",
            "kubectl -n $NS create secret generic password --from-literal value=$NS-$NS",
            $"echo '{CliProject.ClaimManifest("backups").ReplaceLineEndings("")}' | kubectl -n $NS create -f -",
        ];
        foreach (var line in preparations)
            (await RunAsync(line)).Succeeded();
    }

    public void Add(string line) => File.AppendAllLines(Path.Combine(folder, "commands.sh"), [line]);

    public void AddOutput(string text) => File.AppendAllText(Path.Combine(folder, "output.txt"), $"{text}\n");

    public void Use(StackText file)
    {
        if (file == _current)
            return;

        _current = file;
        if (!_files.Contains(file))
            _files.Add(file);
        var name = $"{_files.IndexOf(file)}.yaml";
        File.WriteAllText(Path.Combine(folder, name), file.Text);
        File.WriteAllText(project.StackFile, file.Text);
        Add($"cp {name} {Path.GetFileName(project.StackFile)}");
    }

    public async Task<CliResult> RunAsync(string line)
    {
        Add(line);
        AddOutput($"{Timeline.Now:HH:mm:ss} $ {line}");
        await using var run = new CliRun("sh", ["-c", $"cd \"$0\"\n{line}", project.Folder], project.Environment);
        var result = await run.EndAsync(CliProject.Limit);
        AddOutput($"{result.Output}exit code {result.Exit}\n");
        return result;
    }
}
