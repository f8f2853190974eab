using System.Text.Json.Nodes;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// Runs up, preview, refresh and destroy on a stack. It leaves the user's files as they are
/// (docs/adr/0006-passphrase.md), and cleans up after a killed run (docs/adr/0005-pending-operations.md).
/// </summary>
internal sealed class StackRun : IDisposable
{
    private readonly DirectoryInfo _copies = Directory.CreateTempSubdirectory("redisinfra-run-");
    private readonly Stack _stack;
    private readonly JsonNode _state;
    private readonly YamlFile _settings;
    private readonly string[] _options;
    private readonly FileStream? _cleanupLock;

    /// <param name="settings">The stack file.</param>
    /// <param name="editsSettings">Whether the command line sets values in that file.</param>
    public StackRun(Stack stack, JsonNode state, YamlFile settings, bool editsSettings)
    {
        _stack = stack;
        _state = state;
        _settings = settings;
        var salt = (string?)state["deployment"]?["secrets_providers"]?["state"]?["salt"];
        var namesSecretsProvider = (settings.At("encryptionsalt") ?? settings.At("secretsprovider")) is not null;
        // If the stack file names no salt and no secrets provider, the Pulumi CLI would write this machine's salt into
        // it. So the CLI gets a temporary copy, unless the command is meant to edit the file.
        var file = editsSettings || namesSecretsProvider
            ? settings.Path
            : settings.CopyTo(_copies.FullName, salt is null ? [] : [("encryptionsalt", salt)]);
        _options = [.. stack.Option, "--config-file", file];
        if (stack.Project.HasOnlyStackFiles)
        {
            stack.Project.CopyWithProgram(_copies.FullName);
            _stack = stack with { Cli = stack.Cli with { Folder = _copies.FullName } };
        }

        _cleanupLock = TryTakeCleanupLock(stack);
    }

    /// <summary>A value of the stack's configuration; null if there is none.</summary>
    public async Task<string?> SettingAsync(string key, CancellationToken cancellationToken)
    {
        var value = _settings.At("config", key) ?? _stack.Project.File.At("config", key);
        if (value is YamlScalarNode)
            return value.ToString();
        var importsSettings = _settings.At("environment") is not null;
        if (value is null && !importsSettings)
            return null;

        // Only the CLI can read a value that is encrypted or imported.
        var read = await ReadAsync(["config", "get", key], cancellationToken);
        return value is null && !read.Succeeded ? null : read.Required("config get").TrimEnd('\n');
    }

    /// <summary>Runs a command and reads its output.</summary>
    public Task<PulumiResult> ReadAsync(string[] arguments, CancellationToken cancellationToken) =>
        RetryAfterStaleLockAsync(
            () => _stack.Cli.ReadAsync([.. arguments, .. _options], cancellationToken), cancellationToken);

    /// <summary>Runs a command whose output the user sees.</summary>
    public Task<PulumiResult> ShowAsync(string[] arguments, CancellationToken cancellationToken) =>
        RetryAfterStaleLockAsync(
            () => _stack.Cli.ShowAsync([.. arguments, .. _options], cancellationToken), cancellationToken);

    /// <summary>
    /// Turns the operations that a killed run left pending into work for the next update. Does nothing if another run
    /// holds the cleanup lock.
    /// </summary>
    /// <param name="hasCluster">
    /// Whether a Kubernetes cluster answers, so that a refresh can find out which objects of those operations exist.
    /// </param>
    public async Task RecoverAsync(bool hasCluster, CancellationToken cancellationToken)
    {
        if (_cleanupLock is null || PendingOperations.Settle(_state) is not { } settled)
            return;
        await ImportAsync(settled.State, cancellationToken);
        Console.Error.WriteLine($"An earlier run was killed. Continuing with: {string.Join(", ", settled.Names)}.");
        if (!hasCluster || settled.ToRefresh.Count == 0)
            return;

        var refresh = await ReadAsync(
            ["refresh", "--yes", "--skip-preview", .. settled.ToRefresh.Select(urn => $"--target={urn}")],
            cancellationToken);
        // A refresh that fails, for example in the wrong cluster, may have dropped resources from the state. In that
        // case the state from before the refresh is imported again.
        var state = settled.State;
        if (refresh.Succeeded)
            state = settled.RestoreMarkers(await _stack.ReadAsync(mayCreate: false, [], CancellationToken.None));
        await ImportAsync(state, CancellationToken.None);
        refresh.Required("refresh");
    }

    public void Dispose()
    {
        _cleanupLock?.Dispose();
        _copies.Delete(recursive: true);
    }

    private async Task ImportAsync(JsonNode state, CancellationToken cancellationToken)
    {
        var file = Path.Combine(_copies.FullName, "state.json");
        await File.WriteAllTextAsync(file, state.ToJsonString(), cancellationToken);
        var import = await RetryAfterStaleLockAsync(
            () => _stack.Cli.ReadAsync(["stack", "import", "--file", file, .. _stack.Option], cancellationToken),
            cancellationToken);
        import.Required("stack import");
        Console.Error.Write(import.Errors);
    }

    /// <summary>
    /// Runs a command. If it fails because the stack is locked only by processes that no longer exist, removes the lock
    /// and runs the command again.
    /// </summary>
    private async Task<PulumiResult> RetryAfterStaleLockAsync(
        Func<Task<PulumiResult>> run, CancellationToken cancellationToken)
    {
        var result = await run();
        var holders = LockHolder.In(result.Errors);
        if (result.Succeeded || _cleanupLock is null)
            return result;
        var isLockStale = holders.Count > 0 && holders.All(holder => holder.IsDead);
        if (!isLockStale)
            return result;

        var cancel = await _stack.Cli.ReadAsync(["cancel", "--yes", .. _stack.Option], cancellationToken);
        cancel.Required("cancel");
        Console.Error.WriteLine($"Removed the lock of {holders[0]}, which no longer exists.");
        return await run();
    }

    /// <summary>
    /// Takes the file lock that lets only one run on this machine clean up after a killed run. Without it, a second run
    /// could remove the stack lock that the first run has just taken. Returns null if the file can't be locked, usually
    /// because another run holds it.
    /// </summary>
    private static FileStream? TryTakeCleanupLock(Stack stack)
    {
        try
        {
            return new FileStream(
                Path.Combine(Path.GetTempPath(), $"redisinfra-turn-{stack.Key}"), FileMode.OpenOrCreate,
                FileAccess.Write, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
        }
        catch (Exception taken) when (taken is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
