using System.Globalization;
using System.Text;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Components;

/// <summary>
/// Creates the configuration of HAProxy. It asks the agents of the members with a <see cref="ProxyRequest"/>, and
/// remembers the master of the latest term. It only closes connections when there is a later term, or when that member
/// is no longer a master. A failed check alone closes nothing. HAProxy has no password, and TLS ends at the members.
/// </summary>
internal static class HaProxyConfig
{
    /// <summary>The scripts of a proxy's pod, by file name.</summary>
    public static IReadOnlyDictionary<string, string> Scripts { get; } = PodScripts.Load("Sentinel/scripts/proxy");

    /// <summary>For how long an answer counts. The next answer is due after <see cref="ProxyRequest.Hold"/>.</summary>
    private static int HeardSeconds => (int)ProxyRequest.Hold.TotalSeconds + 1;

    /// <summary>The conditions for the master.</summary>
    private static string MasterAcls => $"""
            acl has_master var(proc.master) -m int gt 0
            acl hears_master date,sub(proc.master_at) -m int le {HeardSeconds}
        """;

    private static string HearsStale => $"date,sub(proc.stale_at) -m int le {HeardSeconds}";

    /// <param name="pods">The names of the members.</param>
    /// <param name="domain">The DNS domain of the members.</param>
    /// <param name="ports">The ports for clients.</param>
    /// <param name="downAfter">The time after which the Sentinels consider an unreachable member down.</param>
    public static string Render(IReadOnlyList<string> pods, string domain, ServerPorts ports, TimeSpan downAfter)
    {
        var text = new StringBuilder(Head + Checks(pods, domain));
        if (ports.HasTls)
            Append("-tls", SentinelDefaults.WriteTlsPort, SentinelDefaults.ReadTlsPort, ServerDefaults.TlsPort);
        if (ports.HasPlainText)
            Append("", ServerDefaults.Port, SentinelDefaults.ReadPort, ServerDefaults.Port);
        return text.ToString();

        void Append(string suffix, int write, int read, int port) => text.Append(CultureInfo.InvariantCulture, $$"""

            frontend write{{suffix}}
                bind "${any}:{{write}}" v4v6
            {{HoldWithoutMaster(pods, $"master{suffix}", TimeSpan.FromMilliseconds(700))}}
            {{MasterAcls}}
                use_backend unheard{{suffix}} if has_master !hears_master
                default_backend master{{suffix}}

            frontend read{{suffix}}
                bind "${any}:{{read}}" v4v6
                use_backend replicas{{suffix}} if { nbsrv(links) gt 0 }
            {{MasterAcls}}
                use_backend master{{suffix}} if has_master hears_master
                use_backend stale{{suffix}} if { var(proc.stale) -m int gt 0 } { {{HearsStale}} }
                use_backend unheard{{suffix}} if has_master
                default_backend master{{suffix}}

            # This check doesn't ask the member. It connects to an open port of HAProxy for the master, and to the
            # closed port 1 for all others, whose connections are then closed. The new master is up before that. With
            # weight 0, only use-server chooses. A second try could reach a former master after its restart.
            backend master{{suffix}}
                retries 0
                timeout connect 1200ms
            {{HoldWithoutMaster(pods, $"master{suffix}", TimeSpan.FromMilliseconds(1200))}}
                option tcp-check
                tcp-check connect addr 127.0.0.1 port srv_id,sub(proc.master),not,iif({{SentinelDefaults.LivePort}},1)
                default-server check weight 0 inter 100ms fastinter 50ms fall 4 on-marked-down shutdown-sessions
            {{Lines(pods, (pod, id) => $"use-server {pod} if {{ var(proc.master) -m int {id} }}")}}
            {{Servers(pods, domain, port)}}

            # HAProxy 3.0 neither answers nor closes a session that is still connecting when its server is marked down.
            # So a master whose agent doesn't answer, and which may soon be replaced, has to accept at once.
            backend unheard{{suffix}}
                retries 0
                timeout connect 100ms
                default-server weight 0 on-marked-down shutdown-sessions
            {{Lines(pods, (pod, id) => $"use-server {pod} if {{ var(proc.master) -m int {id} }}")}}
            {{Servers(pods, domain, port, pod => $" track master{suffix}/{pod}")}}

            # A replica without a link gets no new readers. It keeps those that it has, unless its machine is silent.
            backend replicas{{suffix}}
                balance leastconn
                default-server tcp-ut {{(int)downAfter.TotalMilliseconds}}
            {{Servers(pods, domain, port, pod => $" track links/{pod}")}}

            # While no master answers and no replica has a link, readers get a replica that has the set's data.
            backend stale{{suffix}}
                retries 0
                default-server weight 0 tcp-ut {{(int)downAfter.TotalMilliseconds}}
            {{Lines(pods, (pod, id) => $"use-server {pod} if {{ var(proc.stale) -m int {id} }}")}}
            {{Servers(pods, domain, port)}}

            """);
    }

    private static string Head => $$"""
        # The number of connections depends on the node's limit of open files, up to this maximum.
        global
            log stdout format raw local0 notice
            fd-hard-limit 20000
            hard-stop-after 15s
            # The id of the server that is the master, or 0, and the number of its term.
            set-var proc.master int(0)
            set-var proc.term int(0)
            # The id of the last replica that has answered with the set's data, or 0.
            set-var proc.stale int(0)
            # The times at which that replica and the master have last answered.
            set-var proc.stale_at int(0)
            set-var proc.master_at int(0)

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
            timeout check {{(int)ProxyRequest.Hold.TotalSeconds + 2}}s
            default-server inter 100ms fall 2 rise 1 resolvers kubernetes resolve-prefer ipv4 init-addr none

        frontend live
            mode http
            timeout client 5s
            bind "${any}:{{SentinelDefaults.LivePort}}" v4v6
            monitor-uri /live

        frontend ready
            mode http
            timeout client 5s
            bind "${any}:{{SentinelDefaults.ReadyPort}}" v4v6
            monitor-uri /ready
            acl no_master var(proc.master) -m int 0
            acl no_replica nbsrv(links) lt 1
            acl no_stale var(proc.stale) -m int 0
            acl hears_stale {{HearsStale}}
            monitor fail if no_master no_replica no_stale || no_master no_replica !hears_stale

        """;

    /// <summary>The backends that only run health checks and get no clients.</summary>
    private static string Checks(IReadOnlyList<string> pods, string domain) => $"""

        # Passes once for the master of a later term. So an old master that returns changes nothing.
        backend terms
            no log
            option httpchk
            http-check send meth GET uri-lf /{ProxyRequest.Master}/%[srv_name].{domain}/%[var(proc.term)]
            http-check expect status {ProxyRequest.Yes},{ProxyRequest.StillMaster}
            http-check set-var(proc.master_at) date
            http-check expect status {ProxyRequest.Yes}
            http-check set-var(proc.term) res.hdr_val({ProxyRequest.TermHeader})
            http-check set-var(proc.master) srv_id
        {Servers(pods, domain, PodLayout.ProbePort, _ => " check")}

        # Passes for replicas with a link. A master that has become a replica is forgotten, and may return in its term.
        backend links
            option httpchk
            http-check send meth GET uri-lf /{ProxyRequest.Replica}/%[srv_name].{domain}/%[var(proc.term)]
            http-check expect status {ProxyRequest.Yes},{ProxyRequest.Stale},{ProxyRequest.Unfit}
            http-check set-var(check.led) srv_id,sub(proc.master),not
            http-check set-var(proc.term) var(proc.term),sub(check.led)
            http-check set-var(proc.master) var(check.led),not,mul(proc.master)
            http-check set-var(proc.stale) srv_id,sub(proc.stale),bool,mul(proc.stale)
            http-check expect status {ProxyRequest.Yes},{ProxyRequest.Stale}
            http-check set-var(proc.stale) srv_id
            http-check set-var(proc.stale_at) date
            http-check expect status {ProxyRequest.Yes}
        {Servers(pods, domain, PodLayout.ProbePort, _ => " check")}

        """;

    /// <summary>
    /// The rules that make a new connection wait while there is no master. HAProxy only looks again when the time is
    /// up, so a short wait in the frontend, which is enough for most switchovers, precedes the wait in the backend.
    /// </summary>
    private static string HoldWithoutMaster(IReadOnlyList<string> pods, string backend, TimeSpan time)
    {
        return $"""
                tcp-request inspect-delay {(int)time.TotalMilliseconds}
            {Lines(pods, AcceptIfMaster)}
                tcp-request content accept if WAIT_END
            """;

        string AcceptIfMaster(string pod, int id) =>
            $"tcp-request content accept if {{ var(proc.master) -m int {id} }} {{ srv_is_up({backend}/{pod}) }}";
    }

    private static string Servers(
        IReadOnlyList<string> pods, string domain, int port, Func<string, string>? options = null) =>
        Lines(pods, (pod, id) => $"server {pod} {pod}.{domain}:{port} id {id}{options?.Invoke(pod)}");

    private static string Lines(IReadOnlyList<string> pods, Func<string, int, string> line) =>
        string.Join('\n', pods.Select((pod, index) => $"    {line(pod, index + 1)}"));
}
