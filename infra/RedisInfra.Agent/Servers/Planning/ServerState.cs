using RedisInfra.Agent.Security.Planning;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// Everything that an agent must remember about its server. The state is saved in the pod before any action that
/// depends on it, so the agent can be killed or replaced at any time.
/// </summary>
/// <param name="Password">The password of the agent's own user. It never leaves the pod.</param>
public sealed record ServerState(string Password) : IDocument
{
    /// <summary>The server process that the other properties describe; null before the first start.</summary>
    public ServerProcess? Process { get; init; }

    /// <summary>Whether this member of a Redis Cluster knows the directive of <see cref="BusProtection"/>.</summary>
    public bool KnowsBusProtection { get; init; }

    /// <summary>Whether the server has loaded its files.</summary>
    public bool HasLoaded { get; init; }

    /// <summary>Whether the last server ended while it loaded, although its files aren't damaged.</summary>
    public bool FailedToLoad { get; init; }

    /// <summary>Whether the server wrote every change to an append-only file when it last answered.</summary>
    public bool WritesAof { get; init; }

    /// <summary>Whether the server has started with an append-only file.</summary>
    public bool IsFromAof { get; init; }

    /// <summary>Whether this member of a Sentinel set has had the set's data since the server started.</summary>
    public bool HasJoined { get; init; }

    /// <summary>Whether this member of a Sentinel set may have stopped listening, to give up its role.</summary>
    public bool AreClientsLockedOut { get; init; }

    /// <summary>The pods that count for this member of a Sentinel set; null before its first query.</summary>
    public SetRoster? Roster { get; init; }

    /// <summary>
    /// The pending conversion between RDB and AOF. Except in a Redis Cluster, the server's ports stay closed until the
    /// conversion has finished.
    /// </summary>
    public Conversion Conversion { get; init; }

    /// <summary>The budget since the pod has grown in place; null if it hasn't.</summary>
    public string? GrownBudget { get; init; }

    /// <summary>The lines of the <see cref="Contract.Memory.MemoryShare"/> that applies; null in a new pod.</summary>
    public string? MemoryShare { get; init; }

    /// <summary>The server's certificates; null if it never had any.</summary>
    public CertificateRotation? Certificates { get; init; }

    /// <summary>The passwords from the users' own Secrets; null if no user has such a Secret.</summary>
    public IReadOnlyList<AddedPasswords>? AddedPasswords { get; init; }

    /// <summary>
    /// The users that are losing a password, and whose connections may still be open; null if there are none. Once the
    /// server has the new passwords, nothing else shows that.
    /// </summary>
    public IReadOnlyList<string>? UsersToDisconnect { get; init; }

    /// <summary>When a reload last changed the users of this server process; null if none has.</summary>
    public DateTimeOffset? UsersChangedAt { get; init; }

    /// <summary>
    /// The <see cref="MountedAccess.Version"/> of the mounted files that was last applied completely; null while it
    /// isn't certain which version the server has.
    /// </summary>
    public string? AppliedAccessVersion { get; init; }

    /// <summary>
    /// The values that the server was last given for declared settings and ports, by directive. A value is null if it
    /// isn't certain that the server has it.
    /// </summary>
    public IReadOnlyDictionary<string, string?>? LastSentSettings { get; init; }

    /// <summary>
    /// The users and settings that the server should report, which are used to detect drift. While <see
    /// cref="AppliedAccessVersion"/> is null, this only has the correct values of settings that were already changed by
    /// hand.
    /// </summary>
    public ServerSetup? DriftBaseline { get; init; }

    /// <summary>What outlasts the server's process.</summary>
    public ServerState ForNextProcess() => new(Password)
    {
        Certificates = Certificates,
        AddedPasswords = AddedPasswords,
        GrownBudget = GrownBudget,
        MemoryShare = MemoryShare,
        Roster = Roster,
    };

    /// <summary>Describes the state without any password.</summary>
    public override string ToString() => $"{Process}, {Conversion}, loaded: {HasLoaded}";
}

/// <summary>Identifies one run of a server. The process id alone can repeat when the pod gets a new sandbox.</summary>
/// <param name="Id">The id of its process.</param>
/// <param name="Start">When the process began, in clock ticks since the machine started.</param>
public sealed record ServerProcess(int Id, long Start);
