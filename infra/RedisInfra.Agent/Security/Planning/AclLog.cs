using System.Globalization;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Security.Planning;

/// <summary>Reads the answer to ACL LOG. Denied keys and channels are left out, because their names are data.</summary>
internal static class AclLog
{
    /// <summary>Asks for as many entries as a server keeps by default.</summary>
    public static RespCommand Command { get; } = RespCommand.Create("ACL", "LOG", "128");

    /// <param name="sinceChange">The time since the users last changed; null if they haven't.</param>
    /// <returns>Null if no application was denied a command.</returns>
    public static List<DeniedCommand>? FindDenied(RespValue log, TimeSpan? sinceChange)
    {
        // The log keeps its entries after the rules have changed.
        var window = sinceChange < DeniedCommand.Window ? sinceChange.Value : DeniedCommand.Window;
        var denied = from entry in log.Items
                     where entry.Field("reason").Text == "command" && AgeOf(entry) < window && !IsProbe(entry)
                     let user = entry.Field("username").Text
                     where !user.StartsWith(PodLayout.SystemUserPrefix, StringComparison.Ordinal)
                     select new DeniedCommand(user, entry.Field("object").Text);
        return denied.Distinct().ToList() is [_, ..] found ? found : null;
    }

    private static TimeSpan AgeOf(RespValue entry) =>
        TimeSpan.FromSeconds(double.Parse(entry.Field("age-seconds").Text, CultureInfo.InvariantCulture));

    /// <summary>StackExchange.Redis tries CONFIG GET whenever it connects, and works without it.</summary>
    private static bool IsProbe(RespValue entry) => entry.Field("object").Text == "config|get"
        && entry.Field("client-info").Text.Contains("SE.Redis", StringComparison.Ordinal);
}
