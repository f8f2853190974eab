using RedisInfra.Contract.Security;
using RedisInfra.Model.Security;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Observed;

/// <summary>How the value of a <c>passwordSecret</c> compares with the deployment. It has no password.</summary>
/// <param name="Exists">Whether the Secret has the key.</param>
/// <param name="IsApplied">Whether the last update has given applications this value.</param>
/// <param name="Fault">Why the value can't be used; null if it can.</param>
public sealed record ObservedPassword(PasswordSource Source, bool Exists, bool IsApplied, Diagnostic? Fault)
{
    /// <param name="value">Null if the Secret or its key doesn't exist.</param>
    /// <param name="aclLines">The users in the deployment's access Secret.</param>
    public static ObservedPassword From(PasswordSource source, string? value, string aclLines)
    {
        var isApplied = value is not null && AclLines.IsCurrentPassword(aclLines, source.User, value);
        var fault = ExistingPasswordPlanner.FindFault("", source.Key, value, source.AllowsShort || isApplied);
        return new(source, Exists: value is not null, isApplied, fault);
    }
}
