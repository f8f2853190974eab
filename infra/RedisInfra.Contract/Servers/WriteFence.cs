using System.Globalization;

namespace RedisInfra.Contract.Servers;

/// <summary>
/// The two settings with which a master refuses writes while it has too few replicas. A takeover fences a server by
/// requiring more replicas than any server has. Unlike CLIENT PAUSE, the fence outlasts the run that has set it.
/// </summary>
/// <param name="Replicas">min-replicas-to-write.</param>
/// <param name="Lag">
/// min-replicas-max-lag. Its random value identifies a takeover's fence, so that no takeover lifts the fence of another
/// takeover.
/// </param>
public sealed record WriteFence(int Replicas, int Lag)
{
    /// <summary>The value of <see cref="Replicas"/> that stops all writes.</summary>
    public const int Closed = 99;

    /// <summary>
    /// The value of <see cref="Replicas"/> with which an agent stops the writes of a master that may have been
    /// replaced. Unlike a takeover's fence, this value is never on the volume, and only that agent may revert it.
    /// </summary>
    public const int CutOff = 98;

    /// <summary>The names of both settings.</summary>
    public const string ReplicasSetting = "min-replicas-to-write";
    public const string LagSetting = "min-replicas-max-lag";

    /// <summary>Replicas and Sentinels report once a second, so a shorter silence is no reason for a fence.</summary>
    public static readonly TimeSpan MinSilence = TimeSpan.FromSeconds(3);

    /// <summary>The defaults of redis.conf.</summary>
    public static WriteFence None { get; } = new(0, 10);

    /// <summary>Whether a takeover has set it.</summary>
    public bool IsClosed => Replicas == Closed;

    /// <summary>Its lines in redis.conf.</summary>
    public string Config => $"{ReplicasSetting} {Replicas}\n{LagSetting} {Lag}\n";

    /// <summary>
    /// The takeover's fence in the settings of a server; null if the server isn't fenced. Only the takeover that has
    /// set the fence may revert these settings.
    /// </summary>
    public static WriteFence? In(IReadOnlyDictionary<string, string> settings)
    {
        if (settings.GetValueOrDefault(ReplicasSetting) != $"{Closed}")
            return null;

        var hasLag = int.TryParse(settings.GetValueOrDefault(LagSetting), CultureInfo.InvariantCulture, out var lag);
        return hasLag ? new(Closed, lag) : null;
    }

    /// <summary>The min-replicas-to-write in the settings of a server; null if it isn't among them.</summary>
    public static int? ReplicasIn(IReadOnlyDictionary<string, string> settings) =>
        int.TryParse(settings.GetValueOrDefault(ReplicasSetting), CultureInfo.InvariantCulture, out var replicas)
            ? replicas
            : null;

    /// <summary>Whether a takeover or an agent has fenced the server, so that nobody else may change it.</summary>
    public static bool IsAnyIn(IReadOnlyDictionary<string, string> settings) =>
        ReplicasIn(settings) is Closed or CutOff;

    /// <summary>The settings that a server still needs in order to refuse writes as a master that is cut off.</summary>
    public static Dictionary<string, string> ChangesToCutOff(IReadOnlyDictionary<string, string> settings)
    {
        Dictionary<string, string> changes = [];
        if (!IsAnyIn(settings))
            changes[ReplicasSetting] = $"{CutOff}";

        // With a lag of 0, Redis ignores the number of replicas.
        if (settings.GetValueOrDefault(LagSetting) == "0")
            changes[LagSetting] = $"{None.Lag}";
        return changes;
    }
}
