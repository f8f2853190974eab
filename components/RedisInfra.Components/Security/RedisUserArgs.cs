using Pulumi;

namespace RedisInfra.Components;

/// <summary>An ACL user of applications.</summary>
public sealed class RedisUserArgs : ResourceArgs
{
    /// <summary>The name of the user.</summary>
    /// <value>
    /// Up to 63 letters, digits, hyphens, dots and underscores, starting with a letter or digit; not starting with
    /// redisinfra-. The entry default only has rules.
    /// </value>
    [OnChange(ChangeKind.Live)]
    public required string Name { get; set; }

    /// <summary>The permissions of the user, as rules of ACL SETUSER. The user has no other permissions.</summary>
    /// <value>
    /// For example "~app:* +@read +@connection"; no passwords and no quotes. All keys and channels, transactions and
    /// scripts unless set, but no FLUSHALL, CONFIG or FUNCTION. At Sentinels, the user may only find the master.
    /// </value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Rules { get; set; }

    /// <summary>The password. It is always treated as a secret.</summary>
    /// <value>16 or more characters, printable ASCII without space and comma; 32 random characters unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Password { get; set; }

    /// <summary>
    /// A Secret from which the password is read. When its value changes, the servers also accept the new password
    /// within about two minutes, and the next <c>up</c> gives it to applications. Adding or removing it restarts pods.
    /// </summary>
    /// <value>None unless set.</value>
    public RedisSecretKeyArgs? PasswordSecret { get; set; }

    /// <summary>
    /// A second password that is accepted. Set it to the old password when you change <see cref="Password"/>, and
    /// remove it when all applications use the new password.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? PreviousPassword { get; set; }
}
