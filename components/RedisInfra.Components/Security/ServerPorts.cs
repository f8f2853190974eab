using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>The ports that are open for clients: the plain port, the TLS port (one higher), or both.</summary>
/// <param name="HasPlainText">Whether the port without TLS is open.</param>
/// <param name="HasTls">Whether the port with TLS is open. If it is, clients should use it.</param>
/// <param name="IsMutual">Whether clients must present a certificate at the port with TLS.</param>
internal sealed record ServerPorts(bool HasPlainText, bool HasTls, bool IsMutual)
{
    public static ServerPorts With(RedisTlsArgs? tls) => new(
        HasPlainText: tls is null or { PlainText: true },
        HasTls: tls is not null,
        IsMutual: tls is { ClientCertificates: true });

    /// <summary>
    /// The open ports, for the agent: "plain", "tls" or "plain tls", with "mutual" if clients need a certificate.
    /// </summary>
    public string Format()
    {
        var words = new List<string>();
        if (HasPlainText)
            words.Add("plain");
        if (HasTls)
            words.Add("tls");
        if (IsMutual)
            words.Add("mutual");
        return string.Join(' ', words);
    }

    /// <summary>The port that clients should use, given the servers' plain port.</summary>
    public int ClientPort(int plain) => HasTls ? plain + 1 : plain;

    /// <summary>All open ports, given the servers' plain port.</summary>
    public IEnumerable<int> Open(int plain)
    {
        if (HasTls)
            yield return plain + 1;
        if (HasPlainText)
            yield return plain;
    }

    /// <summary>The ports of a Service for clients of Redis servers or Sentinels.</summary>
    /// <param name="name">The name of the port without TLS.</param>
    /// <param name="number">The port of the Service without TLS. The TLS port is one higher.</param>
    /// <param name="plain">The pods' port without TLS; null if it is the same as the Service's port.</param>
    /// <param name="secure">The pods' port with TLS; null if it is the same as the Service's port.</param>
    public IEnumerable<ServicePortArgs> ServicePorts(
        string name = "redis", int number = ServerDefaults.Port, int? plain = null, int? secure = null)
    {
        if (HasTls)
            yield return ServiceBuilder.Port($"{name}-tls", number + 1, secure);
        if (HasPlainText)
            yield return ServiceBuilder.Port(name, number, plain);
    }
}
