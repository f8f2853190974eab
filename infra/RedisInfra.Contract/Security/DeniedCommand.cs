namespace RedisInfra.Contract.Security;

/// <summary>A command that the rules of an application's user have refused, as ACL LOG shows it.</summary>
/// <param name="Command">"flushall" or "config|get".</param>
public sealed record DeniedCommand(string User, string Command)
{
    /// <summary>The time for which a denial is reported. It includes the last run of a nightly job.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromDays(1);
}
