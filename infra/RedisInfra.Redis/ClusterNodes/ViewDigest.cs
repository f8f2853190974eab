using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.ClusterNodes;

/// <summary>Digests of what the members of a Redis Cluster know, as 16 hexadecimal digits.</summary>
public static class ViewDigest
{
    /// <summary>
    /// The constants of 64-bit FNV-1a. The digest only has to detect changes, not forgery, so nothing stronger is
    /// needed.
    /// </summary>
    private const ulong OffsetBasis = 14695981039346656037;
    private const ulong Prime = 1099511628211;

    /// <summary>The digest of the roles and slots in a view. Members that agree have the same digest.</summary>
    public static string OfRoles(IEnumerable<NodeRecord> view) =>
        DigestOfLines(view, line => $"{line.Id} {line.Master} {line.IsFailing} {line.Slots}");

    /// <summary>The digest of the addresses in a view. A member announces another address after each start.</summary>
    public static string OfAddresses(IEnumerable<NodeRecord> view) =>
        DigestOfLines(view, line => $"{line.Id} {line.Ip} {line.BusPort}");

    public static string OfText(string text) => Digest(text).ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Adds the digests of the lines, because each member lists them in another order.</summary>
    private static string DigestOfLines(IEnumerable<NodeRecord> view, Func<NodeRecord, string> format)
    {
        ulong sum = 0;
        foreach (var line in view)
            sum = unchecked(sum + Digest(format(line)));
        return sum.ToString("x16", CultureInfo.InvariantCulture);
    }

    private static ulong Digest(string text)
    {
        var hash = OffsetBasis;
        foreach (var b in Encoding.UTF8.GetBytes(text))
            hash = unchecked((hash ^ b) * Prime);
        return hash;
    }
}
