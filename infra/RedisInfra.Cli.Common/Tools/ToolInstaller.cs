using System.ComponentModel;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Common.Tools;

/// <summary>
/// Gets a tool from the first place that has it: the PATH, an earlier installation, conda-forge, the system's packages,
/// or its release. An installation's folder only gets its final name when it is complete, so a folder with that name
/// can be used without a check.
/// </summary>
/// <param name="cache">The folder of the installations.</param>
/// <param name="variable">Reads an environment variable.</param>
/// <param name="report">Gets a line for everything that takes time or is passed over.</param>
internal sealed class ToolInstaller(string cache, Func<string, string?> variable, Action<string> report)
{
    private const int MaxMicromambaAttempts = 3;
    private static readonly TimeSpan s_installTimeout = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_lockInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Another process may try two ways to install, and each has <see cref="s_installTimeout"/>.</summary>
    private static readonly TimeSpan s_lockTimeout = s_installTimeout * 3;

    /// <summary>The installer for this process, with the user's cache unless another folder is given.</summary>
    public static ToolInstaller Create(Action<string> report, string? cache = null) =>
        new(cache ?? Path.Combine(UserCache.Folder, "tools"), Environment.GetEnvironmentVariable, report);

    /// <summary>The full paths of the tool's programs, in their order.</summary>
    /// <exception cref="UnreachableException">RI6063: no place has them, or the release doesn't answer.</exception>
    /// <exception cref="DiagnosticException">RI6063: the installation has failed for another reason.</exception>
    public async Task<IReadOnlyList<string>> FindAsync(Tool tool, CancellationToken cancellationToken)
    {
        var installed = ProgramsIn(HomeOf(tool), tool);
        var onPath = tool.Programs.Select(program => SearchPath.Find(variable("PATH"), program)).ToList();
        List<string> tried = [];
        string? unfit = null;
        var missing = onPath.IndexOf(null);
        var notInstalledByUs = onPath.OfType<string>().Except(installed);
        if (missing >= 0)
        {
            tried.Add($"PATH: it has no {tool.Programs[missing]}");
        }
        else if (await FindProblemAsync(tool, notInstalledByUs, cancellationToken) is { } problem)
        {
            unfit = $"{problem}. It isn't used.";
            tried.Add($"PATH: {problem}");
        }
        else
        {
            return [.. onPath.OfType<string>()];
        }

        var outcome = await TryInstallAsync(tool, tried, cancellationToken);
        if (outcome == InstallOutcome.Installed)
        {
            if (unfit is not null)
                report(unfit);
            return installed;
        }

        var conda = tool.Packages.Count == 0 ? "" : ", or install micromamba";
        var mirror = tool.Release is null ? "" : $", or set {tool.Release.MirrorVariable} to a mirror of its releases";
        var attempts = string.Concat(tried.Select(line => $"  {line}\n"));
        var programs = string.Join(", ", tool.Programs);
        var error = CommandLineErrors.ProgramMissing.At(
            tool.Name, $"Version {tool.Needed} is needed, but it wasn't found and couldn't be installed.\n{attempts}",
            remedy: $"Install it and put {programs} on the PATH{conda}{mirror}.");
        throw outcome == InstallOutcome.Unavailable ? new UnreachableException(error) : new DiagnosticException(error);
    }

    /// <summary>
    /// The PATH with the tool's programs. It doesn't get the programs of the tool's dependencies, which would hide the
    /// system's: conda-forge's Redis brings an openssl that can't find its configuration once the folder is renamed.
    /// </summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public async Task<string?> PathWithAsync(Tool tool, CancellationToken cancellationToken)
    {
        var path = variable("PATH");
        var programs = await FindAsync(tool, cancellationToken);
        if (programs.SequenceEqual(tool.Programs.Select(program => SearchPath.Find(path, program))))
            return path;

        // Beside the folder bin, because start scripts find their files relative to themselves.
        var links = Path.Combine(HomeOf(tool), "links");
        SearchPath.Link(programs, links);
        return $"{links}{Path.PathSeparator}{path}";
    }

    /// <summary>The folder of the tool's installation, which may not exist yet.</summary>
    public string HomeOf(Tool tool) => Path.GetFullPath(Path.Combine(cache, $"{tool.Name}-{tool.Version}"));

    /// <summary>Installs the tool, whatever the PATH has. Each method that fails adds its reason to the list.</summary>
    public async Task<InstallOutcome> TryInstallAsync(
        Tool tool, List<string> tried, CancellationToken cancellationToken)
    {
        var home = HomeOf(tool);
        try
        {
            var isInstalled = IsComplete(home, tool) || await InstallAsync(tool, home, tried, cancellationToken);
            return isInstalled ? InstallOutcome.Installed : InstallOutcome.Failed;
        }
        catch (HttpRequestException failed)
        {
            tried.Add($"download: {failed.Message}");
            return InstallOutcome.Unavailable;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            tried.Add($"installing in {cache}: {failed.Message}");
            return InstallOutcome.Failed;
        }
    }

    private static string[] ProgramsIn(string folder, Tool tool) =>
        [.. tool.Programs.Select(program => Path.Combine(folder, "bin", program))];

    private static bool IsComplete(string folder, Tool tool) =>
        ProgramsIn(folder, tool).All(program => SearchPath.IsExecutable(program) && HasCompanion(tool, program));

    /// <summary>Package managers link to a program, so the companion may also be beside the link's target.</summary>
    private static bool HasCompanion(Tool tool, string program)
    {
        if (tool.Companion is null)
            return true;
        string[] files = [program, File.ResolveLinkTarget(program, returnFinalTarget: true)?.FullName ?? program];
        return files.Any(file => SearchPath.IsExecutable(Path.Combine(Path.GetDirectoryName(file)!, tool.Companion)));
    }

    private static void Delete(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }

    private static async Task<string?> FindProblemAsync(
        Tool tool, IEnumerable<string> programs, CancellationToken cancellationToken)
    {
        foreach (var program in programs)
        {
            if (!HasCompanion(tool, program))
                return $"{program} has no {tool.Companion} beside it";

            var version = await SearchPath.VersionAsync(tool, program, cancellationToken);
            if (version is null)
                return $"{program} doesn't print its version, but {tool.Needed} is needed";
            if (!tool.Accepts(version))
                return $"{program} is version {version}, but {tool.Needed} is needed";
        }

        return null;
    }

    /// <exception cref="HttpRequestException">The release, which is the last method, is unavailable.</exception>
    private async Task<bool> InstallAsync(
        Tool tool, string home, List<string> tried, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(cache);
        await using var held = await LockAsync(tool, $"{home}.lock", cancellationToken);
        if (IsComplete(home, tool))
            return true;
        if (tool.Packages.Count > 0
            && await TryAsync("micromamba", (folder, deadline) => FromCondaAsync(tool, folder, deadline)))
        {
            return true;
        }

        if (tool.FromSystem is not null
            && await TryAsync("system packages", (folder, deadline) => FromSystemAsync(tool, folder, deadline)))
        {
            return true;
        }

        return tool.Release is { } release
            && await TryAsync("download", (folder, deadline) => FromReleaseAsync(tool, release, folder, deadline));

        async Task<bool> TryAsync(string way, Func<string, CancellationToken, Task> fill)
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            limit.CancelAfter(s_installTimeout);
            // Use a new folder name each time, because the micromamba of a killed process may still write to the old
            // folder.
            var unfinished = Directory.CreateDirectory($"{home}.new").FullName;
            var folder = Path.Combine(unfinished, Path.GetRandomFileName());
            try
            {
                await fill(folder, limit.Token);
                if (!IsComplete(folder, tool))
                    throw new IOException("it didn't install all programs");

                Delete(home);
                Directory.Move(folder, home);
                return true;
            }
            catch (Exception failed) when (failed is IOException or InvalidDataException or Win32Exception)
            {
                tried.Add($"{way}: {failed.Message}");
                return false;
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                tried.Add($"{way}: it took too long");
                return false;
            }
            finally
            {
                Delete(unfinished);
            }
        }
    }

    /// <summary>
    /// Takes the lock, and waits if another process is installing the tool. That installation has a time limit, and a
    /// lock is released when its process ends.
    /// </summary>
    private async Task<FileStream> LockAsync(Tool tool, string file, CancellationToken cancellationToken)
    {
        var wouldBlock = OperatingSystem.IsLinux() ? 11 : 35; // EWOULDBLOCK
        var wait = new Wait($"another process to release {file}", s_lockTimeout, s_lockInterval, TimeProvider.System);
        var hasReported = false;
        while (true)
        {
            try
            {
                return File.Open(file, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            }
            catch (IOException locked) when (locked.HResult == wouldBlock)
            {
                if (!hasReported)
                    report($"Waiting for another process that installs {tool.Name}.");
                hasReported = true;

                if (!await wait.TryPauseAsync(cancellationToken))
                    throw new IOException(wait.TimeoutMessage);
            }
        }
    }

    private async Task FromCondaAsync(Tool tool, string folder, CancellationToken cancellationToken)
    {
        var micromamba = SearchPath.Find(variable("PATH"), "micromamba")
            ?? throw new IOException("it isn't on the PATH");
        report($"Installing {tool.Name} {tool.Version} from conda-forge in {cache}.");
        string[] arguments =
        [
            "create", "--yes", "--quiet", "--prefix", folder, "--override-channels", "--channel", "conda-forge",
            .. tool.Packages.Select(package => $"{package}={tool.Version}"),
        ];
        var lines = new List<string>();
        for (var attempt = 0; attempt < MaxMicromambaAttempts; attempt++)
        {
            lines.Clear();
            Delete(folder);
            if (await Child.RunAsync(micromamba, arguments, lines.Add, cancellationToken) == 0)
                return;
        }

        throw new IOException($"it failed: {string.Join(' ', lines.TakeLast(5).Select(line => line.Trim()))}");
    }

    private async Task FromSystemAsync(Tool tool, string folder, CancellationToken cancellationToken)
    {
        report($"Installing {tool.Name} from the system's packages in {cache}.");
        await tool.FromSystem!(folder, cancellationToken);
        if (await FindProblemAsync(tool, ProgramsIn(folder, tool), cancellationToken) is { } problem)
            throw new IOException(problem);
    }

    private async Task FromReleaseAsync(Tool tool, Release release, string folder, CancellationToken cancellationToken)
    {
        var url = variable(release.MirrorVariable) is { Length: > 0 } mirror ? mirror : release.Url;
        if (!Uri.TryCreate($"{url.TrimEnd('/')}/", UriKind.Absolute, out var root)
            || root.Scheme is not ("http" or "https"))
        {
            throw new IOException($"{release.MirrorVariable} isn't an http or https URL");
        }

        var bin = Directory.CreateDirectory(Path.Combine(folder, "bin")).FullName;
        var hasReported = false;
        var download = new ReleaseDownload(root, release, ReportOnce);
        foreach (var program in tool.Programs)
            await download.SaveAsync(program, bin, cancellationToken);

        void ReportOnce()
        {
            if (!hasReported)
                report($"Installing {tool.Name} {tool.Version} from {root.Host} in {cache}.");
            hasReported = true;
        }
    }
}

/// <summary>How an installation has ended.</summary>
internal enum InstallOutcome
{
    Installed,

    /// <summary>The server of the release is unreachable, or lacks the file.</summary>
    Unavailable,

    /// <summary>Any other failure, such as a wrong checksum.</summary>
    Failed,
}
