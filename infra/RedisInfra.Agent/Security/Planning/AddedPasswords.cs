using RedisInfra.Contract.Security;

namespace RedisInfra.Agent.Security.Planning;

/// <summary>What the Secret of a user has now.</summary>
/// <param name="AclWord">The digest of its value; null if the value is missing or invalid.</param>
public sealed record MountedPassword(PasswordSource Source, string? AclWord);

/// <summary>
/// The passwords that the agent has found in the Secret of a user. The server accepts them besides the declared
/// passwords. The agent only adds to them, and only an update withdraws them. Pure.
/// </summary>
/// <param name="Revision">The <see cref="PasswordSource.Revision"/> under which they were found.</param>
/// <param name="AclWords">Their digests with spaces between, the newest first.</param>
/// <param name="LastSeen">The digest of the last valid value; null if there was none.</param>
public sealed record AddedPasswords(string User, string Revision, string AclWords, string? LastSeen)
{
    /// <returns>The same list if nothing has changed; null if no user has a Secret.</returns>
    public static IReadOnlyList<AddedPasswords>? Next(
        IReadOnlyList<AddedPasswords>? known, IReadOnlyList<MountedPassword> mounted)
    {
        if (mounted.Count == 0)
            return null;

        var next = mounted.Select(now => Next(known?.FirstOrDefault(old => old.User == now.Source.User), now)).ToList();
        return known is not null && known.SequenceEqual(next) ? known : next;
    }

    /// <summary>Returns the user, so that no digest is printed.</summary>
    public override string ToString() => User;

    private static AddedPasswords Next(AddedPasswords? known, MountedPassword mounted)
    {
        var source = mounted.Source;
        known ??= new(source.User, source.Revision, AclWords: "", LastSeen: null);
        if (known.Revision != source.Revision)
            known = known with { Revision = source.Revision, AclWords = "" };

        // Only a change counts, because the kubelet may still show the withdrawn value beside the new revision.
        if (mounted.AclWord is not { } word || word == known.LastSeen)
            return known;

        var earlier = known.AclWords.Split(' ', StringSplitOptions.RemoveEmptyEntries).Except([word]);
        var words = earlier.Take(PasswordSource.MaxKept).Prepend(word);
        return known with { AclWords = string.Join(' ', words), LastSeen = word };
    }
}
