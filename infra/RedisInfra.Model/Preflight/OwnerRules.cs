using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Preflight;

/// <summary>
/// Pulumi takes a resource with another type, parent or name for a new one. It creates that first, and then deletes the
/// former resource, with the Kubernetes object that both stand for. So an object must keep its resource. Pure.
/// </summary>
public static class OwnerRules
{
    /// <summary>The refusal of an update; null if each object keeps its resource, or an alias leads to it.</summary>
    /// <param name="before">The resources in the state, by what they stand for: "Secret orders-auth".</param>
    /// <param name="after">The declared resources, in the same way.</param>
    public static Diagnostic? Check(
        string deployment, IReadOnlyDictionary<string, Owner> before, IReadOnlyDictionary<string, Owner> after)
    {
        var moved = after
            .Where(entry => !entry.Value.HasAlias)
            .Where(entry => before.GetValueOrDefault(entry.Key, entry.Value).Path != entry.Value.Path)
            .Select(entry => entry.Key).Order(StringComparer.Ordinal).ToList();
        if (moved.Count == 0)
            return null;

        return StateErrors.NeedsAdoption.At(
            deployment,
            $"The state has {Amounts.List(moved)} under another type, parent or name of a Pulumi resource than this "
            + "version of RedisInfra declares.");
    }
}

/// <summary>The Pulumi resource that stands for an object.</summary>
/// <param name="Path">What identifies the resource within its deployment, as its URN does within the stack.</param>
/// <param name="HasAlias">Whether the resource, or one of its parents within the deployment, has an alias.</param>
public sealed record Owner(string Path, bool HasAlias = false)
{
    /// <summary>
    /// The input of the Preflight with all owners. Pulumi saves a name that begins with "__" without an update, and
    /// versions that don't know it ignore it.
    /// </summary>
    public const string InputName = "__owners";
}
