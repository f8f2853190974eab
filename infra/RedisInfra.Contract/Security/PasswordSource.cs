using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Security;

/// <summary>The users whose passwords are in Secrets that others manage. Agents and <c>status</c> read this.</summary>
public sealed record PasswordSources(IReadOnlyList<PasswordSource> Users) : IDocument
{
    /// <summary>The key of this document in the deployment's access Secret, and the name of its file.</summary>
    public const string File = "password-sources";
}

/// <summary>The argument <c>passwordSecret</c> of a user.</summary>
/// <param name="Secret">The name of the Secret.</param>
/// <param name="Key">The key of the password in that Secret.</param>
public sealed record PasswordSource(string User, string Secret, string Key)
{
    /// <summary>
    /// How many earlier values of a Secret stay valid. Without a limit, they would fill the pods' memory volume.
    /// </summary>
    public const int MaxKept = 20;

    /// <summary>A change of this string withdraws all earlier values of the Secret.</summary>
    public string Revision { get; init; } = "";

    /// <summary>The argument <c>allowWeakPasswords</c>.</summary>
    public bool AllowsShort { get; init; }

    /// <summary>Whether this is a user of the Sentinels, and not of the servers.</summary>
    public bool IsAtSentinels { get; init; }

    /// <summary>Whether the agents mount the key. Otherwise, only an update applies a new value.</summary>
    public bool IsMounted { get; init; }

    /// <summary>
    /// The file in <see cref="Pods.PodLayout.PasswordsFolder"/>. It names the Secret, so that a pod which still mounts
    /// the user's previous Secret finds no file.
    /// </summary>
    public string Path => $"{User}/{Secret}/{Key}";
}
