using System.Security.Cryptography;
using System.Text;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using static RedisInfra.Contract.Security.PasswordText;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// The ACL user with which an agent queries the server of a peer whose agent doesn't answer. Another pod may have got
/// the peer's address by then, and Redis can't prove who it is before it gets a password. So each address has its own
/// password, and that other pod only learns the password for the address that it has itself.
/// </summary>
public static class PeerUser
{
    public const string Name = "redisinfra-peer";

    /// <summary>The password of the server at this IP.</summary>
    public static string PasswordAt(string ip, string adminPassword) => Derive(Digest(adminPassword), ip);

    /// <summary>The user's line in redis.conf; "" for a server that has no peers.</summary>
    /// <param name="kind">What the server is.</param>
    /// <param name="access">The files that its pod mounts now.</param>
    /// <param name="addresses">The IPs that lead to it. Missing ones are ignored.</param>
    internal static string Line(ServerKind kind, MountedAccess access, IEnumerable<string?> addresses)
    {
        if (RulesAt(kind) is not { } rules)
            return "";

        var ips = addresses.OfType<string>().Where(ip => ip != "");
        var passwords = AdminDigests(access).SelectMany(admin => ips.Select(ip => ToAclWord(Derive(admin, ip))));
        return $"user {Name} reset on {string.Join(' ', passwords.Distinct().Append(rules))}";
    }

    private static string? RulesAt(ServerKind kind) => kind switch
    {
        ServerKind.Member => "+ping +info +config|get",
        ServerKind.Cluster => "+ping +info +config|get +cluster|nodes +cluster|info +cluster|failover",
        ServerKind.Sentinel => "+sentinel|myid +sentinel|master +sentinel|get-master-addr-by-name +sentinel|config",
        _ => null,
    };

    /// <summary>
    /// While the administrator's password changes, pods have either the old or the new one, and the administrator's
    /// line has the digests of both.
    /// </summary>
    private static IEnumerable<string> AdminDigests(MountedAccess access) => access.Users.Split('\n')
        .Where(line => line.StartsWith($"user {PodLayout.AdminUser} ", StringComparison.Ordinal))
        .SelectMany(line => line.Split(' '))
        .Where(word => word.StartsWith('#'))
        .Select(word => word[1..])
        .Append(Digest(access.AdminPassword));

    private static string Derive(string adminDigest, string ip) => Convert.ToHexStringLower(
        HMACSHA256.HashData(Encoding.ASCII.GetBytes(adminDigest), Encoding.ASCII.GetBytes($"{Name} {ip}")));
}
