using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// A marker at a member which says that one of our runs has set cluster-allow-replica-migration to no, so that the next
/// run can set it to yes again after a kill. The member is the only place that outlives a run, and it loses the marker
/// exactly when it loses the changed value: a restart resets both, and CONFIG REWRITE keeps both. The marker is
/// appended to proc-title-template, which only affects the title in process lists. Pure.
/// </summary>
internal static class ReplicaMigrationMarker
{
    /// <summary>The setting that contains the marker; exists since Redis 6.2.</summary>
    public const string Holder = "proc-title-template";

    /// <summary>The setting that the marker is about.</summary>
    public const string Setting = "cluster-allow-replica-migration";

    private const string Marker = "redisinfra:replica-migration-was-yes";

    /// <summary>The command that reads the template with the marker.</summary>
    public static RespCommand ReadCommand { get; } = RespCommand.Create("CONFIG", "GET", Holder);

    /// <summary>The value of proc-title-template in a reply; null if the server doesn't have or report it.</summary>
    public static string? Template(RespValue reply) => reply.Items.Count > 1 ? reply.Items[1].Text : null;

    /// <summary>Whether a template contains the marker.</summary>
    public static bool Has(string? template) => template?.EndsWith(Marker, StringComparison.Ordinal) == true;

    /// <summary>Adds the marker to a template, unless it is there.</summary>
    public static string With(string template)
    {
        if (Has(template))
            return template;
        return template.Length == 0 ? Marker : $"{template} {Marker}";
    }

    /// <summary>Removes the marker from a template.</summary>
    public static string Without(string template) =>
        Has(template) ? template[..^Marker.Length].TrimEnd(' ') : template;
}
