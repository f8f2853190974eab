using RedisInfra.Components;

namespace Redis.Tests.Harness;

/// <summary>The files of the resource Credentials, for pods that are processes here.</summary>
internal static class AccessFiles
{
    public static string PasswordOf(SystemUser user) => $"the-password-of-{user.Task}";

    /// <summary>The line of the default user.</summary>
    public static string Default(string password) => UserLines.Format("default", "~* &* +@all", password);

    /// <param name="folder">The folder that a pod mounts.</param>
    /// <param name="users">The lines of the users of applications.</param>
    /// <param name="own">The component's own users.</param>
    /// <param name="areSentinels">Whether the pods run Sentinels.</param>
    /// <param name="settings">The lines of the settings.</param>
    /// <returns>The revision.</returns>
    public static string Write(
        string folder, string users, SystemUser[] own, bool areSentinels = false, string settings = "")
    {
        Directory.CreateDirectory(folder);
        foreach (var user in own)
            File.WriteAllText(Path.Combine(folder, user.Task), PasswordOf(user));
        var lines = string.Concat(
            from user in own
            let rules = areSentinels ? user.SentinelRules : user.Rules
            where rules is not null
            select UserLines.Format(user.Name, rules, PasswordOf(user)));
        File.WriteAllText(Path.Combine(folder, PodCredentials.Users), users + lines);
        foreach (var name in new[] { "ports", "internal" })
            File.WriteAllText(Path.Combine(folder, name), "plain");
        if (!areSentinels)
            File.WriteAllText(Path.Combine(folder, LiveSettings.File), settings);
        // The kubelet replaces all files at once; here the revision comes last.
        var revision = Naming.Digest(users + lines + settings, 16);
        File.WriteAllText(Path.Combine(folder, "revision"), revision + "\n");
        return revision;
    }
}
