using RedisInfra.Model.Security;

namespace RedisInfra.Model.Servers;

/// <summary>
/// All that an agent must remember. It is saved in the pod before anything is done that depends on it, so the agent
/// can be killed or replaced at any time.
/// </summary>
/// <param name="Password">The password of the agent's own user. It never leaves the pod.</param>
public sealed record ServerState(string Password)
{
    /// <summary>The server that the rest is about; null before the first start.</summary>
    public ServerProcess? Process { get; init; }

    /// <summary>Whether the server has loaded its files.</summary>
    public bool HasLoaded { get; init; }

    /// <summary>Whether the last server ended while it loaded, although its files aren't damaged.</summary>
    public bool FailedToLoad { get; init; }

    /// <summary>Whether the server wrote every change to an append-only file when it last answered.</summary>
    public bool WritesAof { get; init; }

    /// <summary>Whether the server has started with an append-only file.</summary>
    public bool IsFromAof { get; init; }

    /// <summary>Whether a member has had its set's data since its start.</summary>
    public bool HasJoined { get; init; }

    /// <summary>What remains to be done before its ports open.</summary>
    public Conversion Conversion { get; init; }

    /// <summary>The server's certificates; null if it never had any.</summary>
    public CertificateRotation? Certificates { get; init; }

    /// <summary>The <see cref="MountedAccess.Version"/> that it has in full; null while that isn't certain.</summary>
    public string? Applied { get; init; }

    /// <summary>
    /// The values that the server was given for declared settings and ports; null where that isn't certain.
    /// </summary>
    public IReadOnlyDictionary<string, string?>? Given { get; init; }

    /// <summary>
    /// What it should report, to find changes by hand. While <see cref="Applied"/> is null, only the right values of
    /// settings that were already changed by hand.
    /// </summary>
    public ServerSetup? Expected { get; init; }

    /// <summary>Never a password.</summary>
    public override string ToString() => $"{Process}, {Conversion}, loaded: {HasLoaded}";
}
