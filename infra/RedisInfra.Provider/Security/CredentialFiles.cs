using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Security;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;

namespace RedisInfra.Provider.Security;

/// <summary>The files in the Secret of a Credentials resource.</summary>
/// <param name="Users">The files with the users that servers accept.</param>
/// <param name="Files">The files with the passwords with which pods log in.</param>
internal sealed record CredentialFiles(
    ImmutableSortedDictionary<string, string> Users, ImmutableSortedDictionary<string, string> Files)
{
    /// <summary>
    /// The file with the digest of all other files. Pods confirm this revision when they have applied the content.
    /// </summary>
    public const string RevisionFile = "revision";

    private const string Deployment = "deployment";
    private const int RevisionLength = 16;

    /// <summary>The passwords that twemproxy accepts, and with which it logs in to the shards.</summary>
    private const string ProxyPassword = "password";

    /// <summary>
    /// The files that, like the user files, say what servers accept. Each has a function that merges the old and the
    /// new value, so that servers accept both. The remaining files are for logging in, or are settings.
    /// </summary>
    private static readonly Dictionary<string, Func<string, string, string>> s_accepted = new()
    {
        ["ports"] = (old, desired) => Joined(' ', old, desired),
        ["proxy-ports"] = (old, desired) => Joined(' ', old, desired),
        ["ca.crt"] = (old, desired) => desired.Contains(old, StringComparison.Ordinal) ? desired : $"{desired}\n{old}",
        [ProxyPassword] = (old, desired) => Joined('\n', old, desired),
    };

    /// <summary>
    /// Whether a file has settings. No pod depends on the settings of another pod, so settings change in the first
    /// step.
    /// </summary>
    public static bool IsSettings(string file) => file.EndsWith("settings", StringComparison.Ordinal);

    /// <summary>
    /// Whether both contents belong to the same deployment. If they don't, a second Pulumi state is about to give
    /// running servers different passwords.
    /// </summary>
    public bool IsOfSameDeployment(CredentialFiles other) =>
        Files.GetValueOrDefault(Deployment) == other.Files.GetValueOrDefault(Deployment);

    /// <summary>
    /// Whether a change to <paramref name="desired"/> restarts twemproxy. It does if HAProxy is added or removed in
    /// front of twemproxy, or if the password changes while there is no HAProxy.
    /// </summary>
    public bool ClosesConnections(CredentialFiles desired)
    {
        if (HasHaproxy != desired.HasHaproxy)
            return true;
        var changesPassword = Files.GetValueOrDefault(ProxyPassword) != desired.Files.GetValueOrDefault(ProxyPassword);
        return !HasHaproxy && changesPassword;
    }

    /// <summary>
    /// Whether a change to <paramref name="desired"/> alters how pods log in to each other, or which CA they trust. A
    /// running pod that misses such a change is locked out: a master would lose its replicas, and still take writes.
    /// </summary>
    public bool NeedsAllPods(CredentialFiles desired) => Files.Any(
        file => IsForPeers(file.Key) && desired.Files.GetValueOrDefault(file.Key, file.Value) != file.Value);

    /// <summary>A pod can keep its old certificate, because the other pods only check the certificate's CA.</summary>
    private static bool IsForPeers(string file)
    {
        var isForClients = file is "external" or PasswordSources.File
            || file.StartsWith("proxy-", StringComparison.Ordinal);
        return !isForClients && !IsSettings(file) && file is not ("tls.crt" or "tls.key");
    }

    /// <summary>The digest of the content. It contains random passwords, so it reveals nothing.</summary>
    public string Revision
    {
        get
        {
            var content = string.Concat(Users.Concat(Files).Select(file => $"{file.Key}\0{file.Value}\0"));
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(content)))[..RevisionLength];
        }
    }

    private bool HasHaproxy => Files.GetValueOrDefault("proxy-ports", "").Contains("haproxy", StringComparison.Ordinal);

    /// <summary>
    /// The steps from this content to <paramref name="desired"/> that keep clients and pods working: first servers
    /// accept the old and the new passwords, then pods use the new passwords, and finally servers refuse the old
    /// passwords. An interrupted change continues, or is rolled back, from the content that it reached. That content
    /// may be the first step again, because it isn't known whether all pods have confirmed it.
    /// </summary>
    public IEnumerable<CredentialFiles> StepsTo(CredentialFiles desired)
    {
        var usersOfBoth = desired.Users.ToImmutableSortedDictionary(
            file => file.Key, file => AclLines.Both(Users.GetValueOrDefault(file.Key, ""), file.Value),
            StringComparer.Ordinal);

        var withNewLogins = desired.Files;
        foreach (var (name, content) in desired.Files)
        {
            if (s_accepted.TryGetValue(name, out var join))
                withNewLogins = withNewLogins.SetItem(name, join(Files.GetValueOrDefault(name, ""), content));
        }

        var oldLogins = Files.Where(file => desired.Files.ContainsKey(file.Key) && StaysInFirstStep(file));
        var withOldLogins = withNewLogins.SetItems(oldLogins);
        CredentialFiles[] steps = [new(usersOfBoth, withOldLogins), new(usersOfBoth, withNewLogins), desired];
        return steps.DistinctBy(step => step.Revision);
    }

    /// <summary>
    /// Whether pods log in with a file. Such a file may only change once all servers accept both its old and its new
    /// value.
    /// </summary>
    private static bool StaysInFirstStep(KeyValuePair<string, string> file)
    {
        // The first certificate must be written in the first step: servers need it to open the TLS port, which other
        // pods use in the second step.
        var isFirstCertificate = file is { Key: "tls.crt" or "tls.key", Value: "" };
        if (isFirstCertificate || IsSettings(file.Key))
            return false;
        return file.Key == ProxyPassword || !s_accepted.ContainsKey(file.Key);
    }

    /// <summary>The data of the Secret. The revision is a whole line, because the shell's read expects one.</summary>
    public JsonObject Data => ObjectFacts.SecretData([.. Users, .. Files, new(RevisionFile, $"{Revision}\n")]);

    /// <summary>Whether a Secret has this content.</summary>
    public bool IsIn(JsonObject secret) =>
        Data.All(file => ((string?)secret["data"]?[file.Key] ?? "") == (string?)file.Value);

    /// <summary>Reads a Secret.</summary>
    /// <param name="secret">The Secret.</param>
    /// <param name="users">The names of the files with users.</param>
    public static CredentialFiles Read(JsonObject secret, IEnumerable<string> users)
    {
        var files = secret.SecretTexts().Where(file => file.Key != RevisionFile)
            .ToLookup(file => users.Contains(file.Key));
        return new CredentialFiles(
            files[true].ToImmutableSortedDictionary(StringComparer.Ordinal),
            files[false].ToImmutableSortedDictionary(StringComparer.Ordinal));
    }

    private static string Joined(char separator, string old, string desired) =>
        string.Join(separator, desired.Split(separator).Union(old.Split(separator))).Trim(separator);
}
