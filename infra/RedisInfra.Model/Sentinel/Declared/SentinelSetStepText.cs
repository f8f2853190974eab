using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Describes steps for previews and progress.</summary>
public static class SentinelSetStepText
{
    private const int MostNames = 5;

    /// <summary>Describes a step on one line.</summary>
    /// <param name="step">The step.</param>
    /// <param name="names">Returns the name for an address, or the address if it has none.</param>
    public static string Format(SentinelSetStep step, Func<string, string> names) => step switch
    {
        SentinelSetStep.Set one => $"{names(one.Sentinel)}: {one.Option} {Change(one.Was, one.Value)}",
        SentinelSetStep.Configure one => $"{names(one.Server)}: {one.Option} {Change(one.Was, one.Value)}",
        SentinelSetStep.Heard one => $"all Sentinels learn that {Names(one.Servers.Select(names))} "
            + "must not be promoted",
        SentinelSetStep.Switchover one =>
            $"{names(one.Master)} hands its role over to a staying replica, with writes paused",
        SentinelSetStep.ForgetReplicas forget => $"{names(forget.Sentinel)} forgets the replicas that are gone",
        _ => step.ToString(),
    };

    private static string Names(IEnumerable<string> names) => Amounts.List(names, MostNames);

    private static string Change(string was, string value) => was.Length == 0 ? value : $"{was} -> {value}";
}
