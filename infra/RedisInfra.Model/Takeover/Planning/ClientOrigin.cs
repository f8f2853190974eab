namespace RedisInfra.Model.Takeover.Planning;

/// <summary>What is at the other end of a connection to the source.</summary>
internal enum ClientOrigin
{
    /// <summary>The pod of an application, or an address that belongs to no known pod.</summary>
    Application,

    /// <summary>A proxy of the source, which hides the addresses of its own clients.</summary>
    Proxy,

    /// <summary>A pod of the source itself: a probe, a script, a tunnel, or the sidecar of a service mesh.</summary>
    SourcePod,
}
