using System.IO.Compression;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Tests.Security;
using RedisInfra.Provider.Health;

namespace Lab.Tests.Security;

/// <summary>Looks for the passwords of running deployments wherever they aren't needed.</summary>
internal sealed class LeakSearch(CliProject project)
{
    private readonly Marks _marks = new();

    /// <inheritdoc cref="Marks.New"/>
    public string NewPassword(string name) => _marks.New(name);

    /// <summary>Remembers the passwords that the Secrets have now, to find them even after a change.</summary>
    public async Task RememberAsync()
    {
        foreach (var secret in await project.ListAsync("Secret"))
            _marks.AddSecret(secret);
    }

    /// <summary>Searches the archive that <c>redisinfra report</c> has written, and returns its files.</summary>
    public async Task<Dictionary<string, string>> FindsNothingInReportAsync(string path)
    {
        await RememberAsync();
        await using var zip = await ZipFile.OpenReadAsync(path);
        var files = zip.Entries.ToDictionary(file => file.FullName, file => new StreamReader(file.Open()).ReadToEnd());
        foreach (var (name, text) in files)
            _marks.Check($"{name} in the report", text);
        _marks.AssertHidden();
        return files;
    }

    /// <summary>Searches these outputs, the state, all objects but Secrets, all logs, and all processes.</summary>
    public async Task FindsNothingAsync(params CliResult[] results)
    {
        await RememberAsync();
        foreach (var result in results)
            _marks.Check("the output of a command", result.Output);

        var labLogs = Directory.GetFiles(Path.Combine(LabScripts.Home, "log"), "*.log", SearchOption.AllDirectories);
        foreach (var file in Marks.FilesIn(project.Folder).Except([project.StackFile]).Concat(labLogs))
            _marks.Check(file, await File.ReadAllTextAsync(file));

        await SearchObjectsAsync();
        foreach (var pod in await project.PodsAsync())
            await SearchPodAsync(pod.Name);
        _marks.AssertHidden();
    }

    private async Task SearchObjectsAsync()
    {
        var served = await project.KubectlAsync("api-resources", "--verbs=list", "--namespaced", "-o", "name");
        // IssuerTests adds and removes cert-manager's kind at any time.
        var kinds = served.Split('\n').Except(["secrets", "certificates.cert-manager.io"]);
        var answer = await project.KubectlAsync("get", string.Join(',', kinds), "-o", "json");
        // Before the objects, there may be warnings about old kinds.
        foreach (var item in JsonNode.Parse(answer[answer.IndexOf('{')..])!["items"]!.AsArray())
        {
            var place = $"{item!["kind"]} {item["metadata"]!["name"]}";
            _marks.Check(place, item.ToJsonString());
            foreach (var entry in DeclarationRecord.From(item.AsObject()).Entries.Values)
                _marks.Check($"the compressed part of {place}", entry);
        }
    }

    private async Task SearchPodAsync(string pod)
    {
        _marks.Check($"the log of {pod}", await project.KubectlAsync("logs", pod, "--all-containers"));
        var found = (await project.GetAsync("Pod", pod))!;
        // The pod of a finished Job has no processes.
        if ((string?)found["status"]!["phase"] == "Succeeded")
            return;
        foreach (var container in found["status"]!["containerStatuses"]!.AsArray())
        {
            var id = ((string)container!["containerID"]!).Split('/')[^1];
            var processes = Directory.GetDirectories("/proc").Where(process => Read(process, "cgroup").Contains(id));
            Assert.NotEmpty(processes);

            // redis-cli only reads a password from its environment or its arguments, and everyone can see arguments.
            string[] needed = (string?)container["name"] is "redis" or "sentinel" ? ["-access.admin"] : [];
            foreach (var process in processes)
            {
                _marks.Check($"the arguments of a process in {pod}", Read(process, "cmdline"));
                _marks.Check($"the environment of a process in {pod}", Read(process, "environ"), needed);
            }
        }
    }

    private static string Read(string process, string file)
    {
        try
        {
            return File.ReadAllText(Path.Combine(process, file));
        }
        catch (IOException)
        {
            // The process has ended, or the folder belongs to none.
            return "";
        }
    }
}
