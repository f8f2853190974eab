using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>The ports that are open for clients: one without TLS, the next one with TLS, or both.</summary>
/// <param name="HasPlainText">Whether the port without TLS is open.</param>
/// <param name="HasTls">Whether the port with TLS is open. Then it is the one to use.</param>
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

    /// <summary>The port for clients of servers that have this port without TLS.</summary>
    public int ClientPort(int plain) => HasTls ? plain + 1 : plain;

    /// <summary>All open ports of servers that have this port without TLS.</summary>
    public IEnumerable<int> Open(int plain)
    {
        if (HasTls)
            yield return plain + 1;
        if (HasPlainText)
            yield return plain;
    }

    /// <summary>The ports of a Service for clients of Redis servers or Sentinels.</summary>
    /// <param name="name">The name of the port without TLS.</param>
    /// <param name="number">The port of the Service without TLS. With TLS, it is the next one.</param>
    /// <param name="plain">The port of the pods without TLS; the same unless set.</param>
    /// <param name="secure">The port of the pods with TLS; the same unless set.</param>
    public IEnumerable<ServicePortArgs> ServicePorts(
        string name = "redis", int number = ServerDefaults.Port, int? plain = null, int? secure = null)
    {
        if (HasTls)
            yield return ServiceBuilder.Port($"{name}-tls", number + 1, secure);
        if (HasPlainText)
            yield return ServiceBuilder.Port(name, number, plain);
    }
}
