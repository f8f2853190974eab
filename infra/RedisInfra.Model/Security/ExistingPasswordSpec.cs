namespace RedisInfra.Model.Security;

/// <summary>A password in a Secret that others manage.</summary>
/// <param name="Secret">The name of the Secret.</param>
/// <param name="Key">The key of the password in that Secret.</param>
public sealed record ExistingPasswordSpec(string Secret, string Key)
{
    /// <summary>A change of this string withdraws the earlier values of the Secret.</summary>
    public string Revision { get; init; } = "";

    /// <summary>Whether a new value may be short.</summary>
    public bool AllowsShort { get; init; }

    /// <summary>Whether the servers can accept earlier values besides the current value.</summary>
    public bool KeepsEarlier { get; init; }

    /// <summary>Whether the name comes from another resource, so that the same update may create the Secret.</summary>
    public bool MayBeCreated { get; init; }
}
