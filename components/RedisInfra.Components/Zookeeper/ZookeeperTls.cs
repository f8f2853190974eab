using Pulumi;

namespace RedisInfra.Components;

/// <summary>The certificate of the servers, which they use for clients and among themselves.</summary>
internal static class ZookeeperTls
{
    /// <summary>
    /// The settings of zoo.cfg. Servers accept connections from one another with and without TLS, because they restart
    /// one after another when TLS is switched on or off. Their certificates are only for this ensemble, so the names in
    /// them aren't checked.
    /// </summary>
    private const string Settings = """
        serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
        secureClientPort=2182
        ssl.keyStore.location=/run/redisinfra/tls/server.pem
        ssl.trustStore.location=/run/redisinfra/tls/trust.pem
        client.certReload=true
        portUnification=true
        ssl.quorum.keyStore.location=/run/redisinfra/tls/server.pem
        ssl.quorum.trustStore.location=/run/redisinfra/tls/trust.pem
        ssl.quorum.hostnameVerification=false
        sslQuorumReloadCertFiles=true

        """;

    /// <summary>
    /// The lines for zoo.cfg; empty without TLS. If the lines don't set sslQuorum, the agent sets it.
    /// </summary>
    public static string Lines(RedisTlsArgs? tls)
    {
        if (tls is null)
            return "";
        var clients = tls.ClientCertificates ? "ssl.clientAuth=need\n" : "ssl.clientAuth=none\n";
        return Settings + clients + (tls.PlainText ? "sslQuorum=false\n" : "");
    }

    /// <summary>Declares the certificate, and the Secret from which pods mount it.</summary>
    /// <returns>The TLS settings; null without TLS.</returns>
    public static ServerTls? Create(ZookeeperScope scope)
    {
        var tls = ServerTls.Create(scope, scope.Args.Tls, [scope.Name, $"*.{scope.NodesName}"]);
        if (tls?.OwnCertificate is not { } generated)
            return tls;
        var files = new InputMap<string>
        {
            [ServerTls.Certificate] = generated.Certificate,
            [ServerTls.Key] = generated.PrivateKey,
            [ServerTls.CaFile] = generated.CaCertificate,
        };
        var secret = PodFiles.DeclareMutable(scope, "tls", new($"{scope.Name}-tls", scope.LabelsOf("tls")), files);
        return tls with { Secret = secret.Urn.Apply(_ => $"{scope.Name}-tls") };
    }
}
