using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Servers;

/// <summary>A script or function that runs for so long that its server refuses nearly all commands.</summary>
public static class BusyScript
{
    /// <summary>Only the page names the command that ends any script, because that command can lose keys.</summary>
    public static string Advice =>
        Docs.Link("Wait for the script, or end it: see docs/how-to/emergencies.md#a-script-never-ends.");

    /// <summary>Whether a text is, or quotes, the error of such a server.</summary>
    public static bool IsReportedIn(string text) => text.Contains("BUSY ", StringComparison.Ordinal);
}
