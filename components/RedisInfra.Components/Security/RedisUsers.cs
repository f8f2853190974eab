using Pulumi;

namespace RedisInfra.Components;

/// <summary>The passwords of declared users. A Secret has them for applications, with a key for each user.</summary>
internal static class RedisUsers
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="declared">The users. An entry for the default user only has rules, and is left out.</param>
    /// <param name="role">The role of each user among the component's children.</param>
    /// <param name="secret">The name and the labels of the Secret.</param>
    /// <param name="known">A user without its own password shares the passwords of its namesake here.</param>
    public static SortedDictionary<string, UserPassword> DeclarePasswords(
        ComponentScope scope, IEnumerable<RedisUserArgs> declared, string role,
        (string Name, Dictionary<string, string> Labels) secret, IEnumerable<AclUser> known)
    {
        var passwords = new SortedDictionary<string, UserPassword>(StringComparer.Ordinal);
        var files = new InputMap<string>();
        foreach (var user in Named(declared))
        {
            var hasOwn = user.Password is not null || user.PasswordSecret is not null;
            var inherited = hasOwn ? null : known.FirstOrDefault(other => other.Name == user.Name)?.Password;
            var password = inherited
                ?? UserPassword.Declare(scope, $"{role}-{user.Name}", user.Password, user.PasswordSecret);
            passwords[user.Name] = password.Accepting(user.PreviousPassword);
            files.Add(user.Name, password.Current);
        }

        if (passwords.Count > 0)
            PodFiles.DeclareMutable(scope, $"{role}s", new(secret.Name, secret.Labels), files);
        return passwords;
    }

    /// <summary>The declared users other than the default user.</summary>
    public static List<RedisUserArgs> Named(IEnumerable<RedisUserArgs> declared) =>
        [.. declared.Where(user => user.Name != AclUser.Default)];
}
