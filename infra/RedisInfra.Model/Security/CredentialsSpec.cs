namespace RedisInfra.Model.Security;

/// <summary>The Secret with users, passwords, certificates and the settings that change without a restart.</summary>
/// <param name="Pods">The label selector of the pods that mount the Secret.</param>
/// <param name="Labels">The labels of the Secret.</param>
public sealed record CredentialsSpec(string Pods, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>The users of applications that can log in. A preview knows them even without their passwords.</summary>
    public IReadOnlyList<DeclaredLogin> Logins { get; init; } = [];

    /// <summary>The users that are removed, or only get a newly generated password.</summary>
    public IEnumerable<string> LockedOutSince(CredentialsSpec old) =>
        from before in old.Logins
        let after = Logins.FirstOrDefault(
            login => login.User == before.User && login.IsAtSentinels == before.IsAtSentinels)
        let isOnlyGenerated = after is { Generated: not null, HasPrevious: false }
        where after is null || (isOnlyGenerated && after.Generated != before.Generated)
        select before.User;
}

/// <summary>A user of the servers or of the Sentinels.</summary>
/// <param name="Generated">The role of its generated password; null if the password is given.</param>
/// <param name="HasPrevious">Whether it also has a <c>previousPassword</c>.</param>
public sealed record DeclaredLogin(string User, bool IsAtSentinels, string? Generated, bool HasPrevious)
{
    /// <summary>Tells the login from all others of the deployment.</summary>
    public string Key => IsAtSentinels ? $"{User} at Sentinels" : User;
}
