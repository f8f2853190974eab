using RedisInfra.Cli.Common.Tools;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Common;

/// <summary>The lab's scripts in infra/lab, each with its exit code and its lines.</summary>
internal static class LabScripts
{
    /// <summary>
    /// The lab's folder: LAB_HOME, or else "lab" in the user's cache. The scripts use the same folder.
    /// </summary>
    public static string Home =>
        Environment.GetEnvironmentVariable("LAB_HOME") is { Length: > 0 } home
            ? home
            : Path.Combine(UserCache.Folder, "lab");

    public static string Kubeconfig => Path.Combine(Home, "kubeconfig");

    /// <summary>The reason why this machine can't run a lab; null when it can.</summary>
    public static async Task<Diagnostic?> FindObstacleAsync(CancellationToken cancellationToken)
    {
        var lines = new List<string>();
        var exit = await RunAsync("check.sh", ["--reason-only"], lines.Add, cancellationToken);
        return exit == ExitCodes.Done ? null : LabErrors.UnfitMachine.At("lab", string.Join(' ', lines));
    }

    public static async Task<bool> IsUpAsync(CancellationToken cancellationToken) =>
        await RunAsync("status.sh", ["--quiet"], null, cancellationToken) == ExitCodes.Done;

    /// <summary>Creates and starts the lab, if that isn't done yet. Returns the first exit code that isn't 0.</summary>
    public static async Task<int> UpAsync(Action<string> line, CancellationToken cancellationToken)
    {
        var checkExit = await RunAsync("check.sh", [], line, cancellationToken);
        if (checkExit != ExitCodes.Done)
            return checkExit;

        // The two installations run in parallel, because they mostly download.
        var gate = new Lock();
        var packages = RunAsync("install.sh", [], Report, cancellationToken);
        var exits = await Task.WhenAll(packages, InstallKubernetesAsync(Report, cancellationToken));
        var failure = exits.FirstOrDefault(exit => exit != ExitCodes.Done, ExitCodes.Done);
        return failure != ExitCodes.Done ? failure : await RunAsync("start.sh", [], line, cancellationToken);

        void Report(string text)
        {
            lock (gate)
            {
                line(text);
            }
        }
    }

    /// <summary>Runs a script by its file name. Its lines go to <paramref name="line"/>.</summary>
    public static Task<int> RunAsync(
        string script, IEnumerable<string> arguments, Action<string>? line, CancellationToken cancellationToken)
    {
        var path = Path.Combine(Repository.Root, "infra", "lab", script);
        return Child.RunAsync("bash", [path, .. arguments], line, cancellationToken);
    }

    private static async Task<int> InstallKubernetesAsync(Action<string> line, CancellationToken cancellationToken)
    {
        try
        {
            var installer = ToolInstaller.Create(text => line($"lab: {text}"), Path.Combine(Home, "tools"));
            await LabKubernetes.LinkAsync(Home, installer, cancellationToken);
            return ExitCodes.Done;
        }
        catch (DiagnosticException refused)
        {
            line(refused.Message);
            return ExitCodes.Failed;
        }
    }
}
