using System.Globalization;
using System.Text;

namespace RedisInfra.Components;

/// <summary>
/// Creates the configuration of HAProxy. It remembers which member is the master, and only closes connections when that
/// one says that it is a replica, or is silent for as long as the Sentinels wait while another one says that it is the
/// master. A failed check alone closes nothing, because only the Sentinels decide whether a master has failed.
/// </summary>
internal static class HaProxyConfig
{
    private const string Head = """
        # The number of connections depends on the node's limit of open files, up to this maximum.
        global
            log stdout format raw local0 notice
            fd-hard-limit 20000
            hard-stop-after 15s
            # access.sh changes the password and the certificates of the checks through this socket.
            stats socket /run/redisinfra/haproxy.sock mode 600 level admin
            # The id of the server that is the master, or 0.
            set-var proc.master int(0)
            set-var proc.master_tls int(0)

        # Names are resolved every second, because the address of a pod changes with every start. IPv6 addresses are
        # used for pods without an IPv4 address. While DNS fails, the last address is kept.
        resolvers kubernetes
            parse-resolv-conf
            resolve_retries 3
            timeout resolve 1s
            timeout retry 1s
            hold valid 1s
            hold nx 1m
            hold other 7d
            hold refused 7d
            hold timeout 7d
            hold obsolete 1s

        # Long timeouts, because clients may wait for messages.
        defaults
            mode tcp
            log global
            option clitcpka
            option srvtcpka
            srvtcpka-idle 10s
            srvtcpka-intvl 2s
            timeout connect 2s
            timeout client 24h
            timeout server 24h
            timeout check 2s
            default-server check inter 500ms fastinter 100ms fall 2 rise 1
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
    /// <param name="downAfter">The time after which the Sentinels give up a silent member.</param>
    public static string Render(IReadOnlyList<string> pods, string domain, ServerPorts ports, TimeSpan downAfter)
    {
        var ways = Ways(ports, domain).ToList();
        var text = new StringBuilder(Head
            .Replace("LIVE_PORT", Number(SentinelDefaults.LivePort), StringComparison.Ordinal)
            .Replace("READY_PORT", Number(SentinelDefaults.ReadyPort), StringComparison.Ordinal)
            .Replace("MASTER", ways[0].Claims, StringComparison.Ordinal)
            .Replace("REPLICAS", ways[0].Replicas, StringComparison.Ordinal));
        foreach (var way in ways)
            Append(text, way, pods, domain, downAfter);
        return text.ToString();
    }

    /// <summary>
    /// The ways to the members. TLS ends at the members: the proxies see no data, and only encrypt their own checks.
    /// </summary>
    private static IEnumerable<Way> Ways(ServerPorts ports, string domain)
    {
        if (ports.HasTls)
        {
            yield return new Way(
                "-tls", SentinelDefaults.WriteTlsPort, SentinelDefaults.ReadTlsPort, ServerDefaults.TlsPort,
                pod => " check-ssl crt /run/redisinfra/client.pem ca-file /run/redisinfra/tls/ca.crt verify required"
                    + $" verifyhost {pod}.{domain}");
        }

        if (ports.HasPlainText)
            yield return new Way("", ServerDefaults.Port, SentinelDefaults.ReadPort, ServerDefaults.Port, _ => "");
    }

    private static void Append(
        StringBuilder text, Way way, IReadOnlyList<string> pods, string domain, TimeSpan downAfter)
    {
        var master = way.Variable;
        text.Append(CultureInfo.InvariantCulture, $$"""

            frontend write{{way.Suffix}}
                bind "${any}:{{way.WritePort}}" v4v6
                default_backend {{way.Master}}

            frontend read{{way.Suffix}}
                bind "${any}:{{way.ReadPort}}" v4v6
                use_backend {{way.Replicas}} if { nbsrv({{way.Replicas}}) gt 0 }
                default_backend {{way.Master}}

            # Gets no clients. A member that says that it is the master becomes it, unless another one is the master
            # and still passes this check. So an old master that returns after a failover changes nothing.
            backend {{way.Claims}}
                timeout check 1s
            {{s_check}}
                tcp-check set-var(check.up) nbsrv({{way.Claims}})
                tcp-check set-var(check.rival) srv_id,sub({{master}}),mul({{master}}),mul(check.up)
                tcp-check expect string-lf role:%[var(check.rival),iif(refused,master)]
                tcp-check set-var({{master}}) srv_id

            """);
        // A check of a silent member takes 1 s (with TLS, inter limits the handshake), and the next follows 0.1 s
        // later. So the master only loses its claim when the Sentinels give it up, too.
        var fall = Math.Max(2, (int)Math.Ceiling(downAfter.TotalSeconds / 1.1));
        Servers(pod => $"inter 1s downinter 250ms fall {Number(fall)}{way.Check(pod)}");
        text.Append(CultureInfo.InvariantCulture, $$"""

            # This check doesn't ask the member. It connects to an open port of HAProxy for the master, and to the
            # closed port 1 for all others, whose connections are then closed. With weight 0, only use-server chooses.
            backend {{way.Master}}
                option tcp-check
                tcp-check connect addr 127.0.0.1 port srv_id,sub({{master}}),not,iif({{SentinelDefaults.LivePort}},1)

            """);
        foreach (var (index, pod) in pods.Index())
            text.Append(Use(pod, index + 1));
        Servers(_ => "weight 0 inter 100ms fastinter 10ms fall 3 on-marked-down shutdown-sessions");
        text.Append(CultureInfo.InvariantCulture, $$"""

            # A master that says that it is a replica is forgotten. A replica that fails this check gets no new readers.
            # It keeps those that it has, unless its machine stops answering (tcp-ut).
            backend {{way.Replicas}}
                balance leastconn
            {{s_check}}
                tcp-check expect string role:slave
                tcp-check set-var({{master}}) srv_id,sub({{master}}),bool,mul({{master}})
                tcp-check expect string master_link_status:up

            """);
        Servers(pod => $"tcp-ut {Number((int)downAfter.TotalMilliseconds)}{way.Check(pod)}");

        string Use(string pod, int id) => $"    use-server {pod} if {{ var({master}) -m int {Number(id)} }}\n";

        void Servers(Func<string, string> options)
        {
            foreach (var (index, pod) in pods.Index())
            {
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"    server {pod} {pod}.{domain}:{way.ServerPort} id {index + 1} {options(pod)}\n");
            }
        }
    }

    /// <summary>Ports of the proxies for writes and reads, and the port of the members that they lead to.</summary>
    private sealed record Way(string Suffix, int WritePort, int ReadPort, int ServerPort, Func<string, string> Check)
    {
        public string Claims => $"claims{Suffix}";

        public string Master => $"master{Suffix}";

        public string Replicas => $"replicas{Suffix}";

        public string Variable => $"proc.{Master.Replace('-', '_')}";
    }

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
