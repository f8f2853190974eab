namespace RedisInfra.Model.Takeover;

/// <summary>
/// The Secrets that applications read. With the alias NAME, a successor keeps each Secret NAME-ROLE of the deployment
/// that it has taken over, as a copy of its own Secret with that role.
/// </summary>
public static class ApplicationSecrets
{
    /// <summary>The label of a kept Secret, with the name of its alias.</summary>
    public const string AliasLabel = "redisinfra.io/alias";

    /// <summary>The annotation with which a binding Secret shows that an update has run with keepServices.</summary>
    public const string KeepsServices = "redisinfra.io/keeps-services";

    public static bool IsRole(string role) =>
        role is "auth" or "users" or "sentinel-auth" or "sentinel-users" || role.Split('-')[0] == "binding";
}
