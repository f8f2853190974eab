using RedisInfra.Model.Takeover.Planning;
using static RedisInfra.Model.Takeover.Sources.ClientConnection;

namespace RedisInfra.Cli.Takeover;

/// <summary>Declares the ACL users of a source, with their rules and the Secrets of their passwords.</summary>
/// <param name="acl">Null if the source doesn't show its ACL, or if the deployment can't have users.</param>
/// <param name="values">The values in which the passwords are looked for.</param>
internal sealed class UserProposal(SourceAcl? acl, IReadOnlyList<SecretValue> values)
{
    private readonly List<KeyValuePair<string, SourceUser>> _named =
        [.. acl?.Users.Where(user => user.Value.IsEnabled && user.Key != DefaultUser) ?? []];

    public static UserProposal None { get; } = new(acl: null, []);

    /// <summary>The comment in place of a password that no Secret has.</summary>
    public static Setting UnknownPassword { get; } = new("# password", "the old one, as a secret");

    public bool HasDefaultUser => _named.Count == 0 || Default is not { IsEnabled: false };

    /// <summary>The password of the default user; null if no Secret has it.</summary>
    public SecretValue? DefaultPassword => Default is null ? null : FindPassword(Default);

    public bool HasShortPassword => _named.Select(user => FindPassword(user.Value)).Append(DefaultPassword)
        .Any(password => password?.Text.Length < Proposal.StrongPassword);

    /// <summary>The settings for the passwords that no Secret has.</summary>
    public IEnumerable<string> MissingPasswords => _named.Index()
        .Where(user => FindPassword(user.Item.Value) is null).Select(user => $"users[{user.Index}].password");

    private SourceUser? Default => acl?.Users.GetValueOrDefault(DefaultUser);

    public static Setting PasswordSecret(string name, string key) =>
        new("passwordSecret", $"{{ name: {name}, key: {key} }}");

    public IEnumerable<Setting> Settings()
    {
        List<Setting> entries = [.. _named.Select(user => Entry(user.Key, user.Value, PasswordOf(user.Value)))];

        // The default user of most servers may do everything, which our default rules are meant to end.
        if (Default is { IsEnabled: true, IsUnrestricted: false } restricted)
            entries.Add(Entry(DefaultUser, restricted));
        if (entries.Count > 0)
            yield return new("users") { Inner = entries };
    }

    private static Setting Entry(string name, SourceUser user, params Setting[] more) =>
        Setting.Create("- name", name) with { Inner = [Setting.Create("rules", user.Rules), .. more] };

    private Setting PasswordOf(SourceUser user) => FindPassword(user) is { } found
        ? PasswordSecret(found.Secret, found.Key)
        : UnknownPassword;

    private SecretValue? FindPassword(SourceUser user) =>
        values.FirstOrDefault(value => user.Digests.Contains(value.Digest));
}
