using Pulumi;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Shared;

/// <summary>Carries the plans of a preview to an update on any machine, in a <see cref="SavedPlan"/>.</summary>
/// <param name="SaveTo">The file to which previews add their plans; null for none.</param>
/// <param name="Followed">The file with the plans that must run; null for none.</param>
internal sealed record PlanFile(string? SaveTo = null, string? Followed = null)
{
    private static readonly TimeSpan s_lockTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_lockPoll = TimeSpan.FromMilliseconds(20);

    /// <summary>The plan that must run; null if no file is followed, or if the file has no such plan.</summary>
    /// <exception cref="DiagnosticException">The file can't be read, or is for another stack.</exception>
    public string? Find(Urn urn, string key)
    {
        if (Followed is null)
            return null;
        var saved = SavedPlan.Read(Followed, File.ReadAllText);
        saved.RequireStack(Followed, SavedPlan.StackOf($"{urn}"));
        return saved.Plans.GetValueOrDefault(key);
    }

    /// <summary>Saves a plan. Returns the plan that must run, which is the followed one if there is one.</summary>
    /// <exception cref="DiagnosticException">A file can't be read or written, or is for another stack.</exception>
    public async Task<string> BindAsync(Urn urn, string key, string plan, CancellationToken cancellationToken)
    {
        plan = Find(urn, key) ?? plan;
        await SaveAsync(urn, key, plan, cancellationToken);
        return plan;
    }

    /// <summary>Adds a plan to the file, under a lock, because resources are previewed side by side.</summary>
    /// <exception cref="DiagnosticException">The file can't be written, or is for another stack.</exception>
    public async Task SaveAsync(Urn urn, string key, string plan, CancellationToken cancellationToken)
    {
        if (SaveTo is null)
            return;
        await using var file = await LockAsync(SaveTo, cancellationToken);
        var text = await new StreamReader(file).ReadToEndAsync(cancellationToken);
        var stack = SavedPlan.StackOf($"{urn}");
        var saved = text.Length == 0 ? SavedPlan.Empty(stack) : SavedPlan.Read(SaveTo, _ => text);
        saved.RequireStack(SaveTo, stack);

        file.SetLength(0);
        await using var writer = new StreamWriter(file);
        await writer.WriteAsync((saved with { Plans = saved.Plans.SetItem(key, plan) }).ToJson());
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
                    ServerErrors.PlanUnreadable.At(path, $"The file can't be written: {exception.Message}"));
            }
        }
    }
}
