using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Ring;

/// <summary>Reads a server's line, from its end as nutcracker does.</summary>
public static class RingServerText
{
    private const int MaxPort = 65535;

    /// <summary>Parses a line; returns null and the error as a clause if it is wrong.</summary>
    public static RingServer? Read(string line, out string? why)
    {
        why = null;
        if (line.Length == 0)
            return Reject("it is empty", out why);
        var space = line.LastIndexOf(' ');
        var name = space < 0 ? null : line[(space + 1)..];
        var rest = space < 0 ? line : line[..space];
        var isSocket = line[0] == '/';
        if (!TryTakeLastField(ref rest, out var weightText))
            return Reject(ExpectedForm(isSocket), out why);
        var portText = "";
        if (!isSocket && !TryTakeLastField(ref rest, out portText))
            return Reject(ExpectedForm(isSocket), out why);
        // nutcracker treats text after a colon in a socket's path as a port, and refuses it.
        if (rest.Length == 0 || name is "" || (isSocket && rest.Contains(':')))
            return Reject(ExpectedForm(isSocket), out why);
        var weight = Number(weightText);
        if (weight <= 0)
            return Reject($"its weight \"{weightText}\" isn't a number from 1", out why);
        var port = isSocket ? 0 : Number(portText);
        if (!isSocket && port is < 1 or > MaxPort)
            return Reject($"its port \"{portText}\" isn't a number from 1 to {MaxPort}", out why);
        // The text is hashed as it is written: "host:06379" and "host:6379" are two names.
        var written = isSocket || port == RingServer.UnnamedPort
            ? RingServer.NameOf(rest, port) : $"{rest}:{portText}";
        return new RingServer(name ?? written, rest, port, weight);
    }

    /// <summary>Whether a string can be a hash tag: nutcracker needs two bytes.</summary>
    public static bool IsTag(string text) => Encoding.UTF8.GetByteCount(text) == 2;

    private static string ExpectedForm(bool isSocket) =>
        isSocket ? "it isn't \"/path:weight name\""
            : "it isn't \"host:port:weight name\" (the name is optional)";

    private static bool TryTakeLastField(ref string text, out string last)
    {
        var colon = text.LastIndexOf(':');
        last = colon < 0 ? "" : text[(colon + 1)..];
        if (colon < 0)
            return false;
        text = text[..colon];
        return true;
    }

    private static RingServer? Reject(string reason, out string? why)
    {
        why = reason;
        return null;
    }

    private static int Number(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;
}
