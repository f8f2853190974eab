using System.Globalization;
using System.Text;

namespace RedisInfra.Components;

/// <summary>
/// Creates the configuration of HAProxy. It checks the role of each member twice a second, so after a failover writes
/// wait for at most that time.
/// </summary>
internal static class HaProxyConfig
{
    private const string Head = """
        # The number of connections depends on the node's limit of open files, up to this maximum.
        global
            log stdout format raw local0 notice
            fd-hard-limit 20000
            hard-stop-after 15s
            # access.sh changes the password and the certificate of the checks through this socket.
            stats socket /run/redisinfra/haproxy.sock mode 600 level admin

        # Names are resolved every second, because the address of a pod changes with every start. IPv6 addresses are
        # used for pods without an IPv4 address.
        resolvers kubernetes
            parse-resolv-conf
            resolve_retries 3
            timeout resolve 1s
            timeout retry 1s
            hold valid 1s
            hold nx 1s
            hold other 1s
            hold refused 1s
            hold timeout 1s
            hold obsolete 1s

        # Long timeouts, because clients may wait for messages.
        defaults
            mode tcp
            log global
            option clitcpka
            option srvtcpka
            timeout connect 2s
            timeout client 24h
            timeout server 24h
            timeout check 2s
            default-server check inter 500ms fastinter 100ms fall 2 rise 1 on-marked-down shutdown-sessions
            default-server resolvers kubernetes resolve-prefer ipv4 init-addr none

        frontend live
            mode http
            timeout client 5s
            bind "${any}:LIVE_PORT" v4v6
            monitor-uri /live

        frontend ready
            mode http
            timeout client 5s
            bind "${any}:READY_PORT" v4v6
            monitor-uri /ready
            acl no_master nbsrv(MASTER) lt 1
            acl no_replica nbsrv(REPLICAS) lt 1
            monitor fail if no_master no_replica

        """;

    /// <summary>The check of a member. QUIT ends the reply, so that a missing line doesn't cause a timeout.</summary>
    private static readonly string s_check = $$"""
            option tcp-check
            tcp-check connect default
            tcp-check send-lf "AUTH {{OwnUser.Proxy.Name}} %[str(password),map(/run/redisinfra/login.map)]\r\n"
            tcp-check expect string +OK
            tcp-check send "INFO replication\r\nQUIT\r\n"

        """;

    /// <summary>The scripts of a proxy's pod, by file name. The image of HAProxy doesn't contain redis-cli.</summary>
    public static IReadOnlyDictionary<string, string> Scripts { get; } =
        PodScripts.Of("Pods/scripts/common.sh", "Redis/scripts/tls.sh", "Sentinel/scripts/proxy");

    /// <param name="pods">The names of the members.</param>
    /// <param name="domain">The DNS domain of the members.</param>
    /// <param name="ports">The ports for clients.</param>
    /// <param name="hasCertificate">Whether the checks present a certificate.</param>
    public static string Render(
        IReadOnlyList<string> pods, string domain, ServerPorts ports, bool hasCertificate = false)
    {
        var ways = Ways(ports, hasCertificate).ToList();
        var text = new StringBuilder(Head
            .Replace("LIVE_PORT", Number(SentinelDefaults.LivePort), StringComparison.Ordinal)
            .Replace("READY_PORT", Number(SentinelDefaults.ReadyPort), StringComparison.Ordinal)
            .Replace("MASTER", ways[0].Master, StringComparison.Ordinal)
            .Replace("REPLICAS", ways[0].Replicas, StringComparison.Ordinal));
        foreach (var way in ways)
            Append(text, way, pods, domain);
        return text.ToString();
    }

    /// <summary>
    /// The ways to the members. TLS ends at the members: the proxies see no data, and only encrypt their own checks.
    /// </summary>
    private static IEnumerable<Way> Ways(ServerPorts ports, bool hasCertificate)
    {
        if (ports.HasTls)
        {
            yield return new Way(
                "-tls", SentinelDefaults.WriteTlsPort, SentinelDefaults.ReadTlsPort, ServerDefaults.TlsPort,
                " check-ssl verify none" + (hasCertificate ? " crt /run/redisinfra/client.pem" : ""));
        }

        if (ports.HasPlainText)
            yield return new Way("", ServerDefaults.Port, SentinelDefaults.ReadPort, ServerDefaults.Port, "");
    }

    private static void Append(StringBuilder text, Way way, IReadOnlyList<string> pods, string domain)
    {
        text.Append(CultureInfo.InvariantCulture, $$"""

            frontend write{{way.Suffix}}
                bind "${any}:{{way.WritePort}}" v4v6
                default_backend {{way.Master}}

            frontend read{{way.Suffix}}
                bind "${any}:{{way.ReadPort}}" v4v6
                use_backend {{way.Replicas}} if { nbsrv({{way.Replicas}}) gt 0 }
                default_backend {{way.Master}}

            """);
        Backend(way.Master, "first", "role:master");
        Backend(way.Replicas, "leastconn", "master_link_status:up");

        void Backend(string name, string balance, string expected)
        {
            text.Append(CultureInfo.InvariantCulture, $"\nbackend {name}\n    balance {balance}\n{s_check}")
                .Append(CultureInfo.InvariantCulture, $"    tcp-check expect string {expected}\n");
            foreach (var pod in pods)
            {
                text.Append(
                    CultureInfo.InvariantCulture, $"    server {pod} {pod}.{domain}:{way.ServerPort}{way.Check}\n");
            }
        }
    }

    /// <summary>Ports of the proxies for writes and reads, and the port of the members that they lead to.</summary>
    private sealed record Way(string Suffix, int WritePort, int ReadPort, int ServerPort, string Check)
    {
        public string Master => $"master{Suffix}";

        public string Replicas => $"replicas{Suffix}";
    }

    private static string Number(int port) => port.ToString(CultureInfo.InvariantCulture);
}
