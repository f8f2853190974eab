using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Counts the snapshots that a Job writes to its scratch folder: see <see cref="ScratchBudget"/>.</summary>
internal sealed class ScratchSpace
{
    /// <summary>Snapshots arrive in small pieces, and the disk is only measured once for so many bytes.</summary>
    private const long StepBytes = 1 << 20;

    private readonly string _folder = JobPod.PathOf(BackupLayout.Scratch);
    private readonly Lock _lock = new();
    private readonly ScratchBudget _budget;
    private long _taken;
    private long _granted;

    public ScratchSpace(BackupSettings settings)
    {
        var disk = JobPod.Files.MeasureVolume(_folder);
        _budget = new(settings, disk.TotalBytes, disk.FreeBytes);
    }

    /// <summary>Checks that there is room for files, without counting them.</summary>
    /// <exception cref="DiagnosticException">There is no room for them.</exception>
    public void Require(long bytes) => Require(bytes, total: bytes);

    /// <summary>Takes the room for bytes that are about to be written.</summary>
    /// <exception cref="DiagnosticException">There is no room for them.</exception>
    public void Take(long bytes)
    {
        lock (_lock)
        {
            _taken += bytes;
            if (_taken <= _granted)
                return;

            var step = Math.Max(StepBytes, _taken - _granted);
            Require(step, _taken);
            _granted += step;
        }
    }

    private void Require(long bytes, long total)
    {
        if (_budget.Refusal(bytes, total, JobPod.Files.MeasureVolume(_folder).FreeBytes) is { } refusal)
            throw new DiagnosticException(refusal);
    }
}
