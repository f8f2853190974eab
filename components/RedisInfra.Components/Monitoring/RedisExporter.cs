using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares redis_exporter. A single exporter serves all Redis servers and Sentinels of a component.</summary>
internal static class RedisExporter
{
    private const string Passwords = "passwords.json";

    /// <summary>
    /// The route by which the exporter reaches pods that have DNS names in the domain of a headless Service.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="pods">The names of the pods.</param>
    /// <param name="domain">The domain of the pods' headless Service.</param>
    /// <param name="port">The pods' port without TLS.</param>
    public static ExporterRoute Route(
        RedisScope scope, IEnumerable<string> pods, Output<string> domain, int port = ServerDefaults.Port) =>
        Route(scope, domain.Apply(name => $"{ExporterRoute.PodNamePlaceholder}.{name}"), port) with { Pods = pods };

    /// <summary>The route by which the exporter reaches the single server of a component at the given host.</summary>
    public static ExporterRoute Route(RedisScope scope, Output<string> host, int port = ServerDefaults.Port)
    {
        var ports = scope.Credentials.Ports;
        var address = host.Apply(name => $"{(ports.HasTls ? "rediss" : "redis")}://{name}:{ports.ClientPort(port)}");
        return new ExporterRoute(address) { Pods = [scope.Name] };
    }

    /// <summary>Declares the exporter, if any source of metrics has a route to it.</summary>
    public static void Declare(RedisScope scope, MonitoringSpec monitoring)
    {
        var routes = monitoring.Sources.Select(source => source.Route).OfType<ExporterRoute>().ToList();
        if (routes.Count == 0)
            return;

        var credentials = scope.Credentials;
        var addresses = Output.All(routes.SelectMany(route => route.Pods.Select(route.AddressOf)));
        var files = Output.Tuple(addresses, credentials.PasswordOf(SystemUser.Exporter)).Apply(pair =>
            ImmutableDictionary<string, string>.Empty.Add(Passwords, PasswordsOf(pair.Item1, pair.Item2)));
        var exporter = new Exporter(scope.Args.Monitoring!.Image, Variables(credentials.Ports), files)
        {
            Certificates = credentials.Tls is null ? null : credentials.VolumeForExporter(),
        };
        exporter.Declare(scope);
    }

    /// <summary>
    /// The exporter's password file, which maps each server's address to the password. Anyone who reaches the exporter
    /// can make it scrape any address, so the password is sent only to the listed addresses.
    /// </summary>
    private static string PasswordsOf(IEnumerable<string> addresses, string password) =>
        MonitoringJson.Compact(MonitoringJson.Texts(addresses.Select(address => KeyValuePair.Create(
            address.Replace("://", $"://{SystemUser.Exporter.Name}@", StringComparison.Ordinal), password))));

    private static IEnumerable<(string, string)> Variables(ServerPorts ports)
    {
        yield return ("REDIS_USER", SystemUser.Exporter.Name);
        yield return ("REDIS_PASSWORD_FILE", $"{ContainerBuilder.Folder}/{Passwords}");
        // The exporter's user has no permission for CONFIG GET, which reveals passwords.
        yield return ("REDIS_EXPORTER_CONFIG_COMMAND", "-");
        // Shorter than any scrape timeout, so that an unreachable server isn't mistaken for a broken exporter.
        yield return ("REDIS_EXPORTER_CONNECTION_TIMEOUT", "3s");
        // The exporter reads these files for each scrape, so renewed certificates need no restart.
        if (ports.HasTls)
            yield return ("REDIS_EXPORTER_TLS_CA_CERT_FILE", $"{PodCredentials.Folder}/{ServerTls.CaFile}");
        if (!ports.IsMutual)
            yield break;
        yield return ("REDIS_EXPORTER_TLS_CLIENT_CERT_FILE", $"{PodCredentials.Folder}/{ServerTls.Certificate}");
        yield return ("REDIS_EXPORTER_TLS_CLIENT_KEY_FILE", $"{PodCredentials.Folder}/{ServerTls.Key}");
    }
}
