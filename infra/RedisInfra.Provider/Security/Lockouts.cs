using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Security;
using RedisInfra.Model.Security;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using Args = RedisInfra.Components.Credentials.Args;

namespace RedisInfra.Provider.Security;

/// <summary>
/// Finds the users that a change of a Credentials resource locks out. In a preview, a new CA makes the files unknown,
/// and a generated password the users, so each input is compared by itself. Pure.
/// </summary>
internal static class Lockouts
{
    /// <returns>The texts of the effects.</returns>
    public static IEnumerable<string> Between(PropertyBag old, PropertyBag declared)
    {
        var before = FilesIn(old, nameof(Args.Users));
        var losses = FilesIn(declared, nameof(Args.Users))
            .SelectMany(file => AclLines.LockedOut(before.GetValueOrDefault(file.Key, ""), file.Value))
            .ToLookup(loss => loss.IsCurrent, loss => loss.User);

        var lockedOut = losses[true].Union(SpecIn(declared).LockedOutSince(SpecIn(old))).ToList();
        if (lockedOut.Count > 0)
        {
            yield return $"applications that log in as {Amounts.List(lockedOut)} are disconnected, and locked out "
                + "until they restart with new credentials; if only a password changes, and it hasn't leaked, keep it "
                + "in previousPassword";
        }

        if (losses[false].Union(WithNewRevision(old, declared)).Except(lockedOut).ToList() is [_, ..] users)
        {
            yield return $"earlier passwords of {Amounts.List(users)} are withdrawn: applications that still use one "
                + "are locked out, and the others reconnect once";
        }
    }

    /// <summary>Only the agents know the values that a Secret had between two updates.</summary>
    private static IEnumerable<string> WithNewRevision(PropertyBag old, PropertyBag declared) =>
        from before in SourcesIn(old)
        join after in SourcesIn(declared) on before.User equals after.User
        where after.IsAtSentinels == before.IsAtSentinels && after.Revision != before.Revision
        select after.User;

    private static CredentialsSpec SpecIn(PropertyBag inputs) => inputs.Require<CredentialsSpec>(SpecJson.InputName);

    private static IReadOnlyList<PasswordSource> SourcesIn(PropertyBag inputs)
    {
        var text = FilesIn(inputs, nameof(Args.Files)).GetValueOrDefault(PasswordSources.File);
        return Document.Read<PasswordSources>(text).Value?.Users ?? [];
    }

    private static Dictionary<string, string> FilesIn(PropertyBag inputs, string name) =>
        inputs.ReadKnown<Dictionary<string, string>>(name) ?? [];
}
