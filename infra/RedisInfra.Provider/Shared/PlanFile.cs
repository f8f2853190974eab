using Pulumi;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Shared;

/// <summary>Carries the plans of a preview to the update, which runs in another process.</summary>
/// <param name="SaveTo">
/// The <see cref="SavedPlan"/> that this command's preview writes and its update reads; null in tests that need none.
/// </param>
/// <param name="Followed">The file of an earlier preview, whose plans must run; null for none.</param>
internal sealed record PlanFile(string? SaveTo = null, string? Followed = null)
{
    private static readonly TimeSpan s_lockTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_lockPoll = TimeSpan.FromMilliseconds(20);

    /// <summary>The plan that must run; null if no file is followed, or if the file has no such plan.</summary>
    /// <exception cref="DiagnosticException">The file can't be read, or is for another stack.</exception>
    public string? FindFollowed(Urn urn, string key)
    {
        if (Followed is null)
            return null;
        var saved = SavedPlan.Read(Followed, File.ReadAllText);
        saved.RequireStack(Followed, SavedPlan.StackOf($"{urn}"));
        return saved.Plans.GetValueOrDefault(EntryOf(urn, key));
    }

    /// <summary>The plan that this command's preview has shown; null if it has shown none.</summary>
    /// <exception cref="DiagnosticException">The file can't be read, or is for another stack.</exception>
    public async Task<string?> FindShownAsync(Urn urn, string key, CancellationToken cancellationToken)
    {
        if (!File.Exists(SaveTo))
            return null;
        await using var file = await LockAsync(SaveTo, cancellationToken);
        var saved = await ReadAsync(file, urn, cancellationToken);
        return saved.Plans.GetValueOrDefault(EntryOf(urn, key));
    }

    /// <summary>Saves the plan that must run, which is the followed one if there is one.</summary>
    /// <exception cref="DiagnosticException">A file can't be read or written, or is for another stack.</exception>
    public Task BindAsync(Urn urn, string key, string plan, CancellationToken cancellationToken) =>
        SaveAsync(urn, key, FindFollowed(urn, key) ?? plan, cancellationToken);

    /// <summary>Adds a plan to the file, under a lock, because resources are previewed side by side.</summary>
    /// <exception cref="DiagnosticException">The file can't be written, or is for another stack.</exception>
    public async Task SaveAsync(Urn urn, string key, string plan, CancellationToken cancellationToken)
    {
        if (SaveTo is null)
            return;
        await using var file = await LockAsync(SaveTo, cancellationToken);
        var saved = await ReadAsync(file, urn, cancellationToken);

        file.SetLength(0);
        await using var writer = new StreamWriter(file);
        await writer.WriteAsync((saved with { Plans = saved.Plans.SetItem(EntryOf(urn, key), plan) }).ToJson());
    }

    /// <summary>
    /// Deployments in two Kubernetes clusters can have the same namespace and name, so an entry begins with the part of
    /// the Pulumi name that NAME-drain and NAME-topology share.
    /// </summary>
    private static string EntryOf(Urn urn, string key)
    {
        var resourceName = $"{urn}".Split("::")[^1];
        var owner = string.Join('-', resourceName.Split('-').SkipLast(1));
        return $"{owner}: {key}";
    }

    private static async Task<SavedPlan> ReadAsync(FileStream file, Urn urn, CancellationToken cancellationToken)
    {
        var text = await new StreamReader(file).ReadToEndAsync(cancellationToken);
        var stack = SavedPlan.StackOf($"{urn}");
        var saved = text.Length == 0 ? SavedPlan.Empty(stack) : SavedPlan.Read(file.Name, _ => text);
        saved.RequireStack(file.Name, stack);
        return saved;
    }

    private static async Task<FileStream> LockAsync(string path, CancellationToken cancellationToken)
    {
        var wait = new Wait("the plan file", s_lockTimeout, s_lockPoll, TimeProvider.System);
        while (true)
        {
            try
            {
                return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                var mayBeLocked = exception is IOException && File.Exists(path);
                if (mayBeLocked && await wait.TryPauseAsync(cancellationToken))
                    continue;
                throw new DiagnosticException(
                    ServerErrors.PlanUnusable.At(path, $"The file can't be written: {exception.Message}"));
            }
        }
    }
}
