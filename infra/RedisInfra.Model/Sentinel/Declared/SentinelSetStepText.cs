using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Describes steps for previews and progress.</summary>
public static class SentinelSetStepText
{
    private const int MaxNames = 5;

    /// <summary>Describes a step on one line.</summary>
    /// <param name="names">Returns the name for an address, or the address if it has none.</param>
    public static string Format(SentinelSetStep step, Func<string, string> names) => step switch
    {
        SentinelSetStep.Set set => $"{names(set.Sentinel)}: {set.Option} {Change(set.Was, set.Value)}",
        SentinelSetStep.Configure configure =>
            $"{names(configure.Server)}: {configure.Option} {Change(configure.Was, configure.Value)}",
        SentinelSetStep.Heard heard =>
            $"all Sentinels learn that {Names(heard.Servers.Select(names))} must not be promoted",
        SentinelSetStep.Switchover switchover =>
            $"{names(switchover.Master)} switches over to a staying replica, with writes paused",
        SentinelSetStep.ForgetReplicas forget => $"{names(forget.Sentinel)} forgets the replicas that are gone",
        _ => step.ToString(),
    };

    private static string Names(IEnumerable<string> names) => Amounts.List(names, MaxNames);

    private static string Change(string was, string value) => was.Length == 0 ? value : $"{was} -> {value}";
}
