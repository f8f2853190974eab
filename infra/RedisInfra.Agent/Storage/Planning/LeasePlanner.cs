using System.Globalization;

namespace RedisInfra.Agent.Storage.Planning;

/// <summary>
/// Decides who may write to a data folder. The lease is one empty file named "HOLDER.COUNT", and each step renames it.
/// A rename fails if somebody else was faster, so the lease never has two holders; and it needs no free space. No
/// clocks are compared: a lease expires when a waiting agent has found the same name often enough in a row. Pure.
/// </summary>
public static class LeasePlanner
{
    /// <summary>The holder in the name of a lease that was released.</summary>
    public const string Nobody = "free";

    /// <summary>
    /// The number of checks without a renewal after which a lease has expired: at least 20 s. Each check writes to the
    /// volume, so a volume that stalls holds up the waiting agent as well as the holder.
    /// </summary>
    public const int ChecksUntilExpiry = 40;

    /// <summary>
    /// The mark in "HOLDER.expired.COUNT". It stays through all steps and holders until the files are out of the reach
    /// of the pod whose lease has expired.
    /// </summary>
    private const string ExpiryMark = "expired";

    /// <summary>The pause between two renewals.</summary>
    public static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(2);

    /// <summary>The pause between two checks of a waiting agent.</summary>
    public static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>The next step.</summary>
    /// <param name="pod">The UID of the agent's pod. It stays the same when the agent restarts.</param>
    /// <param name="lease">The name of the lease; null if there is none.</param>
    /// <param name="unchangedChecks">How many earlier checks in a row have found this name.</param>
    /// <param name="isFolderInUse">Whether the agent's own server may have begun to use the folder.</param>
    /// <param name="wasHeld">Whether the folder is known to have had a lease before.</param>
    public static LeaseStep Next(string pod, string? lease, int unchangedChecks, bool isFolderInUse, bool wasHeld)
    {
        var hasExpired = unchangedChecks >= ChecksUntilExpiry;
        if (lease is null)
        {
            // If somebody has deleted the lease, its holder gets the usual time to create it again.
            var mayHaveOtherHolder = wasHeld && !isFolderInUse && !hasExpired;
            return mayHaveOtherHolder ? LeaseStep.Wait : LeaseStep.Create;
        }

        if (HolderOf(lease) == pod)
            return LeaseStep.Renew;

        // The server also stops if the lease is free again, because the other server has changed the files in between.
        if (isFolderInUse)
            return LeaseStep.StopServer;
        return HolderOf(lease) == Nobody || hasExpired ? LeaseStep.Take : LeaseStep.Wait;
    }

    /// <summary>The UID of the pod that holds a lease, or <see cref="Nobody"/>.</summary>
    public static string HolderOf(string lease) => lease.Split('.')[0];

    /// <summary>Whether a pod that never released the lease may still reach the files after this step.</summary>
    /// <param name="lease">The name of the lease before the step; null if there was none.</param>
    /// <param name="step">The step.</param>
    /// <param name="unchangedChecks">How many earlier checks in a row have found this name.</param>
    public static bool FollowsExpiry(string? lease, LeaseStep step, int unchangedChecks)
    {
        var isMarked = lease?.Split('.') is [_, ExpiryMark, _];
        var isReleased = lease is not null && HolderOf(lease) == Nobody;
        var isSeized = step is LeaseStep.Create or LeaseStep.Take && unchangedChecks >= ChecksUntilExpiry;
        return isMarked || (isSeized && !isReleased);
    }

    /// <summary>The name of a lease after it was created, renewed, taken or released.</summary>
    /// <param name="lease">Its name so far; null for a new lease.</param>
    /// <param name="holder">The next holder.</param>
    /// <param name="followsExpiry">See <see cref="FollowsExpiry"/>.</param>
    public static string NextName(string? lease, string holder, bool followsExpiry)
    {
        _ = long.TryParse(lease?.Split('.')[^1], CultureInfo.InvariantCulture, out var count);
        return followsExpiry ? $"{holder}.{ExpiryMark}.{count + 1}" : $"{holder}.{count + 1}";
    }
}

/// <summary>What an agent does about the lease of a data folder.</summary>
public enum LeaseStep
{
    /// <summary>Nothing: another pod holds the lease.</summary>
    Wait,

    /// <summary>Creates the lease, because the folder has none.</summary>
    Create,

    /// <summary>Renews the lease that its pod holds.</summary>
    Renew,

    /// <summary>Takes a lease that was released or has expired.</summary>
    Take,

    /// <summary>Stops its server, because another pod has taken the lease.</summary>
    StopServer,
}
