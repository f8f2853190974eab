using System.Text;
using RedisInfra.Agent.Security.Planning;
using RedisInfra.Contract.Twemproxy;

namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>The files of a proxy's processes.</summary>
/// <param name="State">What the processes were started with.</param>
/// <param name="Access">What the pod mounts.</param>
/// <param name="Folder">The folder of these files.</param>
/// <param name="StatsPort">The port of nutcracker's metrics.</param>
/// <param name="PodIps">
/// The IPs at which clients in other pods connect. The agent connects at 127.0.0.1, which has no TLS.
/// </param>
public sealed record ProxyConfiguration(
    ProxyState State, ProxyAccess Access, string Folder, int StatsPort, IReadOnlyList<string> PodIps)
{
    /// <summary>Files in <see cref="Folder"/>.</summary>
    public const string FrontFile = "haproxy.cfg";
    public const string FrontSocket = "haproxy.sock";

    /// <summary>The wildcard address, which listens on all interfaces.</summary>
    public string Any { get; init; } = "::";

    /// <summary>The passwords that need a nutcracker.</summary>
    public IEnumerable<string> Passwords => State.HasFront ? Access.Passwords.Distinct() : Access.Passwords.Take(1);

    /// <summary>The files of HAProxy, by name.</summary>
    public IReadOnlyList<(string Name, string Text)> FrontFiles =>
    [
        (FrontFile, Head + string.Concat(State.Served().SelectMany(Frontend).Select(line => $"{line}\n"))),
        ("server.pem", $"{Access.Certificates?.Certificate}\n{Access.Certificates?.Key}\n"),
        ("ca.crt", Access.Certificates?.CaCertificate ?? ""),
    ];

    /// <inheritdoc cref="ProxyState.Front"/>
    public string Front => string.Concat(FrontFiles.Select(file => file.Text));

    private List<Nutcracker> Accepted =>
        [.. Passwords.Select(password => State.Nutcrackers.First(process => process.Password == password))];

    /// <summary>
    /// Whether HAProxy accepts TLS. While TLS is being switched on, the certificate may arrive after the port setting.
    /// </summary>
    private bool HasTls =>
        Access.Ports.Contains("tls") && (Access.Certificates is not null || !Access.Ports.Contains("plain"));

    private string Head => $"""
        global
            log stdout format raw local0 notice
            fd-hard-limit 20000
            hard-stop-after 1h
            stats socket {Folder}/{FrontSocket} mode 600 expose-fd listeners
        defaults
            mode tcp
            log global
            option clitcpka
            option srvtcpka
            timeout connect 2s
            timeout client 24h
            timeout server 24h
        # Readers of metrics must not use up the connections of clients.
        listen redisinfra.metrics
            maxconn 16
            timeout client 5s
            timeout server 5s
        {string.Join('\n', Binds(StatsPort, ""))}
            server nutcracker {AddressOf(Accepted[0])}:{StatsPort}

        """;

    /// <summary>Where a nutcracker listens.</summary>
    public string AddressOf(Nutcracker nutcracker) => State.HasFront ? $"127.0.1.{nutcracker.Number}" : Any;

    /// <summary>The nutcracker.yml of a process.</summary>
    public string FileOf(Nutcracker nutcracker)
    {
        var auth = nutcracker.Password == "" ? "" : $"  redis_auth: {RingFenceText.Quoted(nutcracker.Password)}\n";
        return string.Concat(State.Served().Select(
            pool => $"{pool.Name}:\n  listen: {AddressOf(nutcracker)}:{pool.Port}\n{pool.Settings}{auth}{pool.Ring}"));
    }

    /// <summary>Returns the folder, so that no password is printed.</summary>
    public override string ToString() => Folder;

    private IEnumerable<string> Binds(int port, string options) =>
        PodIps.Select(ip => $"    bind {(ip.Contains(':') ? "ipv6@" : "")}{ip}:{port} {options}")
            .Prepend($"    bind 127.0.0.1:{port}");

    /// <summary>
    /// The HAProxy frontend and backends of a pool. With several passwords, the password in a client's first command
    /// selects the nutcracker. The first bytes also show whether the client uses TLS. If both TLS and plain text are
    /// allowed, a TLS connection is passed to a second bind of the same frontend, which decrypts it.
    /// </summary>
    private List<string> Frontend(ProxyPool pool)
    {
        var name = pool.Name;
        var accepted = Accepted;
        var isMixed = HasTls && Access.Ports.Contains("plain");
        var verify = Access.Ports.Contains("mutual") ? $" ca-file {Folder}/ca.crt verify required" : "";
        var tls = HasTls ? $"ssl crt {Folder}/server.pem{verify}" : "";
        var inner = $"unix@{Folder}/{name}";
        List<string> lines = [$"frontend {name}", .. Binds(pool.Port, isMixed ? "" : tls)];
        if (isMixed || accepted.Count > 1)
            lines.AddRange("    tcp-request inspect-delay 5s", "    tcp-request content accept if { req.len gt 0 }");
        if (isMixed)
            lines.AddRange($"    bind {inner} {tls}", $"    use_backend {name}.tls if {{ req.ssl_hello_type 1 }}");
        foreach (var process in accepted.Skip(1))
        {
            var hex = Convert.ToHexString(Encoding.UTF8.GetBytes($"\n{process.Password}\r\n"));
            lines.Add($"    use_backend {name}.{process.Number} if {{ req.payload(0,0),hex -m sub {hex} }}");
        }

        lines.Add($"    default_backend {name}.{accepted[0].Number}");
        if (isMixed)
            lines.AddRange($"backend {name}.tls", $"    server tls {inner}");
        foreach (var process in accepted)
        {
            lines.Add($"backend {name}.{process.Number}");
            lines.Add($"    server nutcracker {AddressOf(process)}:{pool.Port}");
        }
        return lines;
    }
}

/// <summary>What clients of a proxy use to connect. It can change while the proxy runs.</summary>
/// <param name="Passwords">The accepted passwords. The first is the current one.</param>
/// <param name="Ports">"plain", "tls" or both; "mutual" if clients need a certificate; perhaps "haproxy".</param>
/// <param name="Certificates">Null without TLS.</param>
public sealed record ProxyAccess(
    IReadOnlyList<string> Passwords, IReadOnlyList<string> Ports, Certificates? Certificates)
{
    /// <summary>
    /// Whether HAProxy runs in front of nutcracker, which supports neither TLS nor a second password.
    /// </summary>
    public bool HasFront => Ports.Contains("haproxy");

    /// <summary>The ports, never a password.</summary>
    public override string ToString() => string.Join(' ', Ports);
}
