using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Servers;

/// <summary>Records an event when a former master gives up writes that its successor lacks.</summary>
internal sealed class LostWriteWatcher(Pod pod)
{
    private HistorySample? _sample;
    private MasterWrites? _writes;
    private DateTimeOffset _writtenAt;

    /// <summary>Whether the server has taken writes as a master that weren't compared with a successor yet.</summary>
    public bool HasWrites => _writes is not null;

    public void NoteMaster(HistorySample sample)
    {
        if (MasterWrites.Between(_sample, sample) is { } writes)
        {
            _writes = writes;
            _writtenAt = pod.Time.GetUtcNow();
        }

        _sample = sample;
    }

    /// <summary>Called when the server has copied another master.</summary>
    /// <inheritdoc cref="MasterWrites.BytesMissingFrom" path="/param"/>
    public void NoteSuccessor(string host, string? previousId, long previousOffset)
    {
        if (_writes?.BytesMissingFrom(previousId, previousOffset) is > 0 and var bytes)
        {
            pod.Log.Write(
                EventNames.LostWrites,
                $"this former master has discarded about {Amounts.Bytes(bytes)} of writes that {host} never got; it "
                + $"took the last of them at {_writtenAt.UtcDateTime:u}");
        }

        _writes = null;
    }
}
