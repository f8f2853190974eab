using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Sets the replica-priority of a member, which is 0 while the member is barred.</summary>
internal sealed class PriorityGuard(ServerFiles files, LocalServer server, EligibilityWatcher eligibility)
{
    private const int DefaultPriority = 100;

    /// <summary>Sentinels never promote a replica with this priority.</summary>
    private const int NoPriority = 0;

    /// <summary>Whether the server process has the <see cref="ElectionMark"/>; null if that isn't known.</summary>
    private (ServerProcess? Process, bool IsMarked)? _mark;

    /// <summary>Passes on what the Sentinels know about the master.</summary>
    public void Hear(MemberReport self, SentinelObservation set, DateTimeOffset askedAt)
    {
        eligibility.Hear(MasterElection.TestimonyOf(set, askedAt));
        eligibility.Await(MasterElection.FindAwaitedMaster(self, set));
    }

    /// <summary>A priority of 0 that has another reason, such as a scale-in, stays when the verdict ends.</summary>
    /// <param name="info">The answer to INFO; null unless the server answers, and has loaded its data.</param>
    public async Task StepAsync(InfoText? info)
    {
        eligibility.Step(info);
        try
        {
            if (info is not null && (eligibility.IsBarred ? info.Number("slave_priority") > 0 : await IsMarkedAsync()))
                await SetAsync(isPromotable: true);
        }
        finally
        {
            eligibility.Save();
        }
    }

    /// <param name="isPromotable">Whether Sentinels may promote the member, unless it is barred.</param>
    public async Task SetAsync(bool isPromotable)
    {
        var isMarked = isPromotable && eligibility.IsBarred;
        var title = isMarked ? ElectionMark.Title : files.DeclaredValue(ElectionMark.Setting, ElectionMark.NoTitle);
        var priority = isPromotable && !isMarked ? DefaultPriority : NoPriority;

        // A command that fails may still have changed the settings.
        _mark = null;
        await server.SetAsync([new("replica-priority", $"{priority}"), new(ElectionMark.Setting, title)]);
    }

    private async Task<bool> IsMarkedAsync()
    {
        var process = files.State.Process;
        if (_mark is not { } mark || mark.Process != process)
            _mark = mark = (process, ElectionMark.IsIn(await server.GetSettingsAsync(ElectionMark.Setting)));
        return mark.IsMarked;
    }
}
