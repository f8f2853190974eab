namespace RedisInfra.Redis.Resp;

/// <summary>What a client signs in with.</summary>
/// <param name="User">The ACL user; null for the default user.</param>
/// <param name="Password">Its password.</param>
public sealed record Login(string? User, string Password)
{
    internal RespCommand Command => RespCommand.Create(User is null ? ["AUTH", Password] : ["AUTH", User, Password]);

    /// <summary>The user, never the password.</summary>
    public override string ToString() => User ?? "default";
}
