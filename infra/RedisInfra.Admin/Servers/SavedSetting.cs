using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// A note at a node that one of our runs has set cluster-allow-replica-migration to no, so that after a kill the next
/// run can restore it. The node itself is the only place that outlives a run, and it loses the note exactly when it
/// loses the setting: a restart resets both, CONFIG REWRITE keeps both. The note is appended to proc-title-template,
/// which only affects the title in process lists. Pure.
/// </summary>
internal static class SavedSetting
{
    /// <summary>The setting that contains the note; exists since Redis 6.2.</summary>
    public const string Holder = "proc-title-template";

    /// <summary>The setting that the note is about.</summary>
    public const string Setting = "cluster-allow-replica-migration";

    private const string Note = "redisinfra:replica-migration-was-yes";

    /// <summary>The command that reads the text with the note.</summary>
    public static RespCommand Question { get; } = RespCommand.Create("CONFIG", "GET", Holder);

    /// <summary>The text in a reply; null if the server doesn't have or report the setting.</summary>
    public static string? Template(RespValue reply) => reply.Items.Count > 1 ? reply.Items[1].Text : null;

    /// <summary>Whether a text contains the note.</summary>
    public static bool Has(string? template) => template?.EndsWith(Note, StringComparison.Ordinal) == true;

    /// <summary>Adds the note to a text, unless it is there.</summary>
    public static string With(string template) =>
        Has(template) ? template : template.Length == 0 ? Note : $"{template} {Note}";

    /// <summary>Removes the note from a text.</summary>
    public static string Without(string template) =>
        Has(template) ? template[..^Note.Length].TrimEnd(' ') : template;
}
