namespace RedisInfra.Cli.Common;

/// <summary>The folder for what RedisInfra installs on this machine.</summary>
internal static class UserCache
{
    public static string Folder => Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify),
        ".cache", "redisinfra");
}
