using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Pulumi;
using Pulumi.Rpc;

namespace RedisInfra.StandIns.Plugins.Dotnet;

/// <summary>
/// The language host for <c>runtime: dotnet</c>: runs the option <c>binary</c>, or else builds the project in the
/// program's folder and runs that.
/// </summary>
internal sealed class LanguageHost(string engine)
{
    public async Task<IMessage?> AnswerAsync(string method, byte[] call, CancellationToken cancellationToken) =>
        method switch
        {
            // No version, and no plugins to download: the engine finds the installed ones when a resource needs them.
            "GetPluginInfo" or "GetRequiredPlugins" => new Empty(),
            "Run" => await RunAsync(Frames.Read<RunCall>(call), cancellationToken),
            _ => null,
        };

    public async Task<RunReply> RunAsync(RunCall call, CancellationToken cancellationToken)
    {
        try
        {
            var program = call.Program.Options.ToBag().Text("binary") is { Length: > 0 } binary
                ? Find(binary, call.Program.Folder) : await BuildAsync(call.Program, cancellationToken);
            var start = program.EndsWith(".dll", StringComparison.OrdinalIgnoreCase)
                ? new ProcessStartInfo("dotnet", [program]) : new ProcessStartInfo(program);
            start.WorkingDirectory = call.WorkingFolder;
            foreach (var (name, value) in Variables(call))
                start.Environment[name] = value;

            using var process = Start(start);
            return await ExitCodeAsync(process, cancellationToken) switch
            {
                0 => new(),
                Deployment.ExitFailureShown => new() { IsShown = true },
                var code => new() { Error = $"Program exited with non-zero exit code: {code}" },
            };
        }
        catch (PluginException e)
        {
            return new() { Error = e.Message };
        }
    }

    /// <summary>A file relative to the program's folder, or else a name to look up on the PATH.</summary>
    private static string Find(string binary, string folder) =>
        Path.Combine(folder, binary) is var path && File.Exists(path) ? path
        : Path.GetFileName(binary) == binary && Path.GetExtension(binary) != ".dll" ? binary
        : throw CantStart(path, "there is no such file");

    /// <summary>Builds the project, and returns its assembly.</summary>
    private static async Task<string> BuildAsync(ProgramPlace place, CancellationToken cancellationToken)
    {
        var project = Path.GetFullPath(Path.Combine(place.Folder, place.Entry));
        if (!File.Exists(project) && !(Directory.Exists(project) && Directory.EnumerateFiles(project, "*.*proj").Any()))
        {
            throw new PluginException(
                $"{project} has no project file. Correct `main` in Pulumi.yaml. For stack files only, set "
                + "`runtime: { name: dotnet, options: { binary: redisinfra-stacks } }` there, or use redisinfra.");
        }

        // No build servers: the engine ends all processes of a plugin, and other builds might be using them.
        using var build = Start(new(
            "dotnet", ["build", project, "--disable-build-servers", "-nologo", "-t:Build", "-getProperty:TargetPath"])
        {
            WorkingDirectory = place.Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        });
        var output = build.StandardOutput.ReadToEndAsync(cancellationToken);
        var errors = build.StandardError.ReadToEndAsync(cancellationToken);
        if (await ExitCodeAsync(build, cancellationToken) == 0)
            return (await output).Trim().Split('\n')[^1];
        throw new PluginException($"`dotnet build` of {project} failed:\n{(await errors + await output).Trim()}");
    }

    private Dictionary<string, string> Variables(RunCall call) => new()
    {
        ["PULUMI_ENGINE"] = engine,
        ["PULUMI_MONITOR"] = call.Monitor,
        ["PULUMI_ORGANIZATION"] = call.Organization,
        ["PULUMI_PROJECT"] = call.Project,
        ["PULUMI_STACK"] = call.Stack,
        ["PULUMI_ROOT_DIRECTORY"] = call.Program.Root,
        ["PULUMI_DRY_RUN"] = call.Preview ? "true" : "false",
        ["PULUMI_PARALLEL"] = $"{call.Parallel}",
        ["PULUMI_CONFIG"] =
            new JsonObject(call.Config.Select(c => KeyValuePair.Create(c.Key, (JsonNode?)c.Value))).ToJsonString(),
        ["PULUMI_CONFIG_SECRET_KEYS"] = new JsonArray([.. call.SecretKeys.Select(k => (JsonNode?)k)]).ToJsonString(),
    };

    private static Process Start(ProcessStartInfo start)
    {
        try
        {
            // The standard input of this process is the engine's sign of life, not the child's to read.
            start.RedirectStandardInput = true;
            var process = Process.Start(start)!;
            process.StandardInput.Close();
            return process;
        }
        catch (Win32Exception e)
        {
            throw CantStart(start.FileName, new Win32Exception(e.NativeErrorCode).Message);
        }
    }

    /// <summary>Waits for a process. It is killed when the call is cancelled or the engine has ended.</summary>
    private static async Task<int> ExitCodeAsync(Process process, CancellationToken cancellationToken)
    {
        try
        {
            await process.WaitForExitAsync(cancellationToken);
            return process.ExitCode;
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    private static PluginException CantStart(string program, string reason) => new(
        $"{program} can't be started: {reason}. Build it or put it on the PATH, or correct `binary` in Pulumi.yaml.");
}
