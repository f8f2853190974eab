namespace RedisInfra.Redis.Info;

/// <summary>
/// What a server holds. Every decision to delete, empty or overwrite a server asks <see cref="HasData"/>.
/// </summary>
/// <param name="Keys">The number of keys in all databases.</param>
/// <param name="HasFunctions">
/// Whether it has a library of functions. INFO doesn't name libraries, so RedisInfra's own markers count, too. A caller
/// may only clear this if it has listed the libraries, and has found nothing but markers or copies.
/// </param>
/// <param name="IsLoading">Whether it is loading its files, so that it has more than it reports.</param>
public readonly record struct ServerContents(long Keys, bool HasFunctions, bool IsLoading = false)
{
    /// <summary>
    /// Whether data may be lost with the server. A server that is loading counts as having data, so a decision that
    /// relies on this server as a copy of another server must also check <see cref="IsLoading"/>.
    /// </summary>
    public bool HasData => Keys > 0 || HasFunctions || IsLoading;
}
