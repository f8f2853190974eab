using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// Runs up, preview, refresh and destroy on a stack. It leaves the user's files as they are
/// (docs/adr/0006-passphrase.md), and cleans up after a killed run (docs/adr/0005-pending-operations.md).
/// </summary>
internal sealed class StackRun : IDisposable
{
    private readonly DirectoryInfo _copies = Directory.CreateTempSubdirectory("redisinfra-run-");
    private readonly JsonNode _state;
    private readonly YamlFile _settings;
    private readonly string[] _options;
    private readonly FileStream? _cleanupLock;
    private Stack _stack;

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
            stack.Project.CopyWithProgram(_copies.FullName, Programs.PrepareCommands());
            _stack = stack with { Cli = stack.Cli with { Folder = _copies.FullName } };
        }

        SetVariable(ProviderRelease.ToolVariable, PackageRelease.Version);
        _cleanupLock = TryTakeCleanupLock(stack);
    }

    public Stack Stack => _stack;

    /// <summary>The stack's configuration as it is in the file now: <c>--config</c> may have changed it.</summary>
    public string ReadConfiguration() => $"{YamlFile.Read(_settings.Path).At("config")}";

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

    /// <summary>The path of a file that is deleted with this run.</summary>
    public string TemporaryFile(string name) => Path.Combine(_copies.FullName, name);

    /// <summary>Sets an environment variable for the following commands.</summary>
    public void SetVariable(string name, string value)
    {
        var variables = new Dictionary<string, string>(_stack.Cli.Variables) { [name] = value };
        _stack = _stack with { Cli = _stack.Cli with { Variables = variables } };
    }

    /// <summary>Runs a command and reads its output.</summary>
    public Task<PulumiResult> ReadAsync(string[] arguments, CancellationToken cancellationToken) =>
        RetryAfterStaleLockAsync(
            () => _stack.Cli.ReadAsync([.. arguments, .. _options], cancellationToken), cancellationToken);

    /// <summary>Runs a command whose output the user sees.</summary>
    public Task<PulumiResult> ShowAsync(string[] arguments, CancellationToken cancellationToken) =>
        RetryAfterStaleLockAsync(
            () => _stack.Cli.ShowAsync([.. arguments, .. _options], cancellationToken), cancellationToken);

    /// <inheritdoc cref="PulumiCli.FollowAsync"/>
    public Task<PulumiResult> FollowAsync(
        string[] arguments, Func<TextReader, Task> follow, CancellationToken cancellationToken) =>
        RetryAfterStaleLockAsync(
            () => _stack.Cli.FollowAsync([.. arguments, .. _options], follow, cancellationToken), cancellationToken);

    /// <summary>
    /// Turns the operations that a killed run left pending into work for the next update.
    /// </summary>
    /// <param name="hasCluster">
    /// Whether a Kubernetes cluster answers, so that a refresh can find out which objects of those operations exist.
    /// </param>
    /// <returns>Whether the state was changed.</returns>
    /// <exception cref="DiagnosticException">RI5002: the operations may belong to a run that is alive.</exception>
    public async Task<bool> RecoverAsync(bool hasCluster, CancellationToken cancellationToken)
    {
        if (PendingOperations.Settle(_state) is not { } settled)
            return false;
        await RequireAbandonedStateAsync(cancellationToken);
        await ImportAsync(settled.State, cancellationToken);
        Terminal.Report($"An earlier run was killed. Continuing with: {string.Join(", ", settled.Names)}.");
        if (!hasCluster || settled.ToRefresh.Count == 0)
            return true;

        var refresh = await ReadAsync(
            ["refresh", "--yes", "--skip-preview", .. settled.ToRefresh.Select(urn => $"--target={urn}")],
            cancellationToken);
        // A refresh that was locked out has changed nothing, and an import could overwrite the work of the other run.
        if (refresh.Refusal is { } refusal)
            throw new DiagnosticException(refusal);

        // A refresh that fails, for example in the wrong cluster, may have dropped resources from the state. In that
        // case the state from before the refresh is imported again.
        var state = settled.State;
        if (refresh.Succeeded)
            state = settled.RestoreMarkers(await _stack.ReadAsync(mayCreate: false, [], CancellationToken.None));
        await ImportAsync(state, CancellationToken.None);
        refresh.Required("refresh");
        return true;
    }

    public void Dispose()
    {
        _cleanupLock?.Dispose();
        _copies.Delete(recursive: true);
    }

    /// <summary>
    /// Makes sure that no run works on the state that was read. A run that is alive has pending operations, too. If it
    /// ended before the import, nothing else would stop the import from replacing its result with the older state.
    /// </summary>
    private async Task RequireAbandonedStateAsync(CancellationToken cancellationToken)
    {
        await RequireNoLockAsync(cancellationToken);
        if (_cleanupLock is null)
        {
            throw OtherRun(
                "An earlier run was killed, and another run on this machine may be cleaning up after it, or "
                    + $"{StartedProcesses.Here.Folder} isn't writable.");
        }

        var current = await _stack.ReadAsync(mayCreate: false, [], cancellationToken);
        if (!JsonNode.DeepEquals(_state, current))
            throw OtherRun("Another run has changed the stack since this command has started.");
    }

    /// <summary>
    /// Pulumi has no command that reads the lock, and its previews don't take it. A rename takes it in every version,
    /// and then refuses the name that the stack already has.
    /// </summary>
    private async Task RequireNoLockAsync(CancellationToken cancellationToken)
    {
        if (!_stack.HasLockFiles)
            return;

        var probe = await RetryAfterStaleLockAsync(
            () => _stack.Cli.ReadAsync(["stack", "rename", _stack.Name, .. _stack.Option], cancellationToken),
            cancellationToken);
        if (!probe.Errors.Contains("already exists", StringComparison.Ordinal))
            probe.Required("stack rename");
    }

    /// <summary>The refusal of a command because another run works on the stack.</summary>
    public static DiagnosticException OtherRun(string text) => new(StateErrors.StackLocked.At(
        "the stack", text, remedy: "Run the command again when the other run has ended."));

    private async Task ImportAsync(JsonNode state, CancellationToken cancellationToken)
    {
        var file = TemporaryFile("state.json");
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
        if (result.Succeeded || _cleanupLock is null)
            return result;
        if (!LockHolder.AreAllDead(result.Errors, StartedProcesses.Here))
            return result;

        var holders = LockHolder.In(result.Errors);
        var cancel = await _stack.Cli.ReadAsync(["cancel", "--yes", .. _stack.Option], cancellationToken);
        cancel.Required("cancel");
        foreach (var holder in holders)
            StartedProcesses.Here.Remove(holder.Id);
        Terminal.Report($"Removed the lock of {holders[0]}, which no longer exists.");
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
            // All runs that can know a process to be dead share this folder, whatever their temporary folders are.
            var folder = Directory.CreateDirectory(StartedProcesses.Here.Folder);
            return new FileStream(
                Path.Combine(folder.FullName, $"cleanup-{stack.Key}"), FileMode.OpenOrCreate,
                FileAccess.Write, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
        }
        catch (Exception taken) when (taken is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
