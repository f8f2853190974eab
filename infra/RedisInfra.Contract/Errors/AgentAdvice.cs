using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Errors;

/// <summary>
/// The advice that can destroy data, as far as the agent gives it. The rest is in Model's <c>DestructiveAdvice</c>,
/// whose rules apply here too.
/// </summary>
public static class AgentAdvice
{
    internal static string Guide => Docs.Link("docs/runbooks/delete-data.md");

    /// <summary>Advice for a member whose volume is in the way, without evidence that its data isn't needed.</summary>
    /// <param name="member">The member, or a phrase for several.</param>
    public static string CheckVolume(string member) =>
        $"It isn't known whether the volume of {member} has the last copy of some data. Check its pod and its node "
        + $"with kubectl get pods -o wide: see {Guide}#replace-a-lost-volume";

    /// <summary>Advice for an absent member that others wait for. Its node may only be off for a while.</summary>
    /// <param name="member">The member, or a phrase for it.</param>
    public static string GiveUpAbsentMember(string member) =>
        $"If the node of {member} is down, bring it back, which loses nothing: kubectl get pods -o wide names the "
        + "node. The member's volume may have the last copy of some data. Only if the node or its disk is gone for "
        + $"good, see {Guide}#replace-a-lost-volume";

    /// <summary>Offers a loss that the user may intend.</summary>
    /// <param name="loss">Exactly what would be lost, as a noun phrase: "the 1,200 keys of cache-0".</param>
    /// <param name="code">The code that allows this change and no other.</param>
    public static string AllowLoss(string loss, string code) =>
        $"To accept the loss of {loss}, add {code} to allowDataLoss";

    /// <summary>Offers a loss of keys, which a cache may also allow once and for all.</summary>
    /// <inheritdoc cref="AllowLoss" path="/param"/>
    public static string AllowLossOfKeys(string loss, string code) =>
        $"{AllowLoss(loss, code)}. For a cache, set cache to true, which allows every such loss";

    /// <summary>Offers to overrule a check that may be wrong.</summary>
    /// <param name="loss">
    /// What is lost if the check is right, as a noun phrase; null if servers would only be down, and no data would be
    /// lost.
    /// </param>
    /// <param name="code">The code that allows this change and no other.</param>
    public static string AllowRisk(string? loss, string code)
    {
        var consequence = loss is null
            ? "a server that restarts stays down until you roll the change back"
            : $"you lose {loss}";
        return $"If you are sure that the change works, add {code} to allowDataLoss. If it doesn't, {consequence}";
    }

    /// <summary>Offers to end the protection of the last backup before a drop of keys.</summary>
    /// <param name="id">The held backup.</param>
    public static string ReleaseBackup(string id) =>
        "Only if the keys are back, or aren't needed, accept that their last backup expires: run "
        + $"`redisinfra backup release --backup {id}`";

    /// <summary>Offers to delete a backup that retention would keep.</summary>
    public static string DeleteProtectedBackup(string id) =>
        $"To accept the loss of all keys that only this backup has, run `redisinfra backup delete --backup {id} "
        + "--force`";

    /// <summary>Offers to make room in a full backup storage.</summary>
    public static string DeleteBackups() =>
        "To accept the loss of older backups instead, lower the numbers in backups.keep, or use redisinfra backup "
        + Docs.Link("delete: see docs/runbooks/backups.md#when-the-target-is-full");

    /// <summary>Offers to start a server without its damaged files, which stay on its volume.</summary>
    /// <param name="pod">The server's pod.</param>
    public static string DiscardDamagedFiles(string pod) =>
        $"To accept the loss of all data that only the damaged files of {pod} have, run: "
        + $"redisinfra repair data --discard {pod}";
}
