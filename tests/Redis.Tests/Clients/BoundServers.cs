using System.Diagnostics;
using System.Net.NetworkInformation;
using Redis.Tests.Harness;
using Redis.Tests.Twemproxy;
using RedisInfra.Cli.Common;
using RedisInfra.Components;
using RedisInfra.Provider.Security;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Clients;

/// <summary>The servers of a topology on loopback, and the keys that its binding Secret would have.</summary>
internal sealed class BoundServers(bool hasTls, CancellationToken cancellationToken) : IDisposable
{
    /// <summary>
    /// The only name in the certificate, which has no IP, like that of a deployment. In lower case, redis-py would
    /// replace it by an IP.
    /// </summary>
    private const string Host = "LOCALHOST";
    private const string Password = "password-of-app", SentinelPassword = "password-of-sentinels";

    private readonly string _folder = ServerFolder.Create("redisinfra-clients-");
    private readonly List<IDisposable> _servers = [];
    private Process? _haProxy;

    public Dictionary<string, string> Binding { get; } = new()
    {
        ["host"] = Host,
        ["username"] = "app",
        ["password"] = Password,
        ["ssl"] = hasTls ? "true" : "false",
    };

    private string[] TlsArguments =>
    [
        "--tls-ca-cert-file", $"{_folder}/ca.pem", "--tls-cert-file", $"{_folder}/cert.pem",
        "--tls-key-file", $"{_folder}/cert.pem.key", "--tls-auth-clients", "no", "--tls-replication", "yes",
        "--tls-cluster", "yes",
    ];

    /// <summary>By the name of its blocks in the page.</summary>
    public async Task StartAsync(string topology)
    {
        if (hasTls)
            MakeCertificates();
        var port = await (topology switch
        {
            "One address" => ServerAsync(),
            "Cluster" => ClusterAsync(),
            "Sentinels" => SentinelAsync(),
            _ => TwemproxyAsync(),
        });
        Binding["port"] = $"{port}";
    }

    public void Dispose()
    {
        _haProxy?.Kill();
        _haProxy?.Dispose();
        _servers.ForEach(server => server.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Those of a deployment: Python refuses certificates that lack some extensions.</summary>
    private void MakeCertificates()
    {
        var (now, validity) = (TimeProvider.System.GetUtcNow(), TimeSpan.FromDays(1));
        var authority = CertificateMaker.CreateCa("orders", now, validity);
        var server = CertificateMaker.CreateServer(authority, [Host], now, validity);
        File.WriteAllText($"{_folder}/ca.pem", authority.Certificate);

        // While a CA is being replaced, the binding has two of the same name, and the servers may use either.
        var former = CertificateMaker.CreateCa("orders", now, validity);
        Binding["certificates"] = $"{former.Certificate}\n{authority.Certificate}";
        File.WriteAllText($"{_folder}/cert.pem", server.Certificate);
        File.WriteAllText($"{_folder}/cert.pem.key", server.PrivateKey);
    }

    /// <summary>Clients get the default rules, which docs/how-to/secure.md must show.</summary>
    private static string DocumentedRules()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "how-to", "secure.md"));
        Assert.Contains($"\n{AclUser.ApplicationRules}\n", page);
        return AclUser.ApplicationRules;
    }

    private Task<int> ServerAsync(string more = "") => StartAsync(hasTls, $"""
        requirepass password-of-default
        user app on >{Password} {DocumentedRules()} {AclUser.RefreshSelector}
        {more}
        """);

    private async Task<int> ClusterAsync()
    {
        var ports = new List<int>();
        for (var shard = 0; shard < 3; shard++)
        {
            ports.Add(await ServerAsync($"""
                cluster-enabled yes
                cluster-announce-hostname {Host}
                cluster-preferred-endpoint-type {(hasTls ? "hostname" : "ip")}
                """));
        }

        await CliAsync(["--cluster", "create", .. ports.Select(port => $"127.0.0.1:{port}"), "--cluster-yes"]);
        foreach (var port in ports)
        {
            while (!(await CliAsync("-p", $"{port}", "CLUSTER", "INFO")).Contains("cluster_state:ok"))
                await Task.Delay(50, cancellationToken);
        }

        return ports[0];
    }

    private async Task<int> SentinelAsync()
    {
        var port = await StartAsync(hasTls, $"""
            requirepass password-of-default
            user app on >{SentinelPassword} {AclUser.OpenSentinelRules}
            sentinel resolve-hostnames yes
            sentinel announce-hostnames yes
            sentinel monitor orders {Host} {await ServerAsync()} 1
            sentinel auth-pass orders password-of-default
            """, "--sentinel");
        Binding["sentinels"] = $"{Host}:{port}";
        Binding["masterName"] = "orders";
        Binding["sentinelUsername"] = "app";
        Binding["sentinelPassword"] = SentinelPassword;
        return FreePorts.Next(); // Nothing listens there, so a client must ask the Sentinel.
    }

    private async Task<int> TwemproxyAsync()
    {
        Binding.Remove("username");
        Binding["password"] = Nutcracker.Password;
        var shard = await StartAsync(tls: false, $"requirepass \"{Nutcracker.Password}\"");
        var port = FreePorts.Next();
        var pool = new RingPool("alpha", [new RingServer("alpha-0", "127.0.0.1", shard, 1)])
        {
            Listen = $"127.0.0.1:{port}",
            TimeoutMs = 5000,
            HasPassword = true,
        };
        _servers.Add(await Nutcracker.StartAsync(_folder, cancellationToken, pool));
        return hasTls ? await HaProxyAsync(port) : port;
    }

    private async Task<int> HaProxyAsync(int backend)
    {
        var (port, file) = (FreePorts.Next(), Path.Combine(_folder, "haproxy.cfg"));
        await File.WriteAllTextAsync(file, $"""
            listen pool
              bind 127.0.0.1:{port} ssl crt {_folder}/cert.pem
              server twemproxy 127.0.0.1:{backend}

            """, cancellationToken);
        _haProxy = Process.Start(RedisServer.FindOnPath("haproxy"), ["-q", "-db", "-f", file]);
        while (IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().All(other => other.Port != port))
            await Task.Delay(50, cancellationToken);
        return port;
    }

    private async Task<int> StartAsync(bool tls, string configuration, params string[] arguments)
    {
        var port = FreePorts.Next();
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{port}")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(folder, "redis.conf"), $"bind 127.0.0.1\nlogfile log\n{configuration}\n", cancellationToken);
        string[] ports = tls
            ? ["--port", "0", "--tls-port", $"{port}", .. TlsArguments]
            : ["--port", $"{port}"];
        var server = RedisServer.Start(folder, port, ["redis.conf", .. arguments, .. ports]);
        _servers.Add(server);
        await server.WaitUntilListeningAsync(cancellationToken);
        return port;
    }

    private Task<string> CliAsync(params string[] arguments) => RedisCli.RunAsync(
        cancellationToken,
        [.. hasTls ? ["--tls", "--insecure"] : Array.Empty<string>(), "--pass", "password-of-default", .. arguments]);
}
