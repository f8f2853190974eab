using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>One Job of <c>redisinfra restore</c>.</summary>
public sealed record RestoreStep(RestorePlan Plan, RestoreChoice Choice);

/// <summary>The databases of a noted flush that a Job brings back.</summary>
/// <param name="Id">As <see cref="NotedFlush.Id"/>.</param>
public sealed record UndoneFlush(string Pod, string Id, IReadOnlyList<int> Databases);

/// <summary>What <c>redisinfra restore</c> restores, besides the backup in its plan.</summary>
public sealed record RestoreChoice(RestoreScope Scope)
{
    /// <inheritdoc cref="RestoreRequest.Files"/>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <inheritdoc cref="RestoreRequest.Flushed"/>
    public IReadOnlyList<BackupFile> Flushed { get; init; } = [];

    /// <summary>The secret with which the command sends those files to the Job.</summary>
    public byte[] Token { get; init; } = [];

    /// <summary>What the agents may forget when the Job has succeeded.</summary>
    public IReadOnlyList<UndoneFlush> Undone { get; init; } = [];

    /// <summary>The user has vouched for plain files by naming them, so they need no signature.</summary>
    public BackupSettings AddTo(BackupSettings settings) => settings with
    {
        IsEncrypted = settings.IsEncrypted && Files.Count == 0,
        Restore = settings.Restore! with
        {
            Scope = Scope,
            Files = Files,
            Flushed = Flushed,
            TokenDigest = BackupTransfer.Digest(Token),
        },
    };
}
