using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>Declared ACL users. A Secret contains their passwords for applications, with a key for each user.</summary>
/// <param name="Passwords">The passwords by user, always marked as secret.</param>
/// <param name="Lines">The lines of redis.conf.</param>
internal sealed record RedisUsers(ImmutableSortedDictionary<string, Output<string>> Passwords, Output<string> Lines)
{
    /// <summary>Lets every user hear of a promotion, whichever channels and commands its own rules allow.</summary>
    internal const string RefreshSelector = $"(resetchannels &{PodLayout.RefreshChannel} +subscribe)";

    /// <param name="scope">The component's scope.</param>
    /// <param name="declared">The users.</param>
    /// <param name="owner">The first part of the Secret's name.</param>
    /// <param name="labels">The labels of the Secret.</param>
    /// <param name="ofSentinels">Whether these are users of Sentinels, and not of servers.</param>
    /// <param name="known">
    /// Users that are already declared. A user without a declared password gets the password of the user with the same
    /// name here.
    /// </param>
    /// <returns>The users; null if none are declared.</returns>
    public static RedisUsers? Create(
        ComponentScope scope, IReadOnlyList<RedisUserArgs> declared, string owner, Dictionary<string, string> labels,
        bool ofSentinels = false, RedisUsers? known = null)
    {
        if (declared.Count == 0)
            return null;
        var role = ofSentinels ? "sentinel-user" : "user";
        var passwords = declared.ToImmutableSortedDictionary(
            user => user.Name, user => Password(scope, user, role, known), StringComparer.Ordinal);
        var name = scope.Namespace.Apply(_ => $"{owner}-users");
        _ = new Secret(
            scope.ChildName($"{role}s"),
            new SecretArgs { Metadata = scope.Meta(name, labels), Type = "Opaque", StringData = Map(passwords) },
            scope.Child());
        var lines = declared.OrderBy(user => user.Name)
            .Select(user => LineOf(user, passwords[user.Name], ofSentinels));
        return new RedisUsers(passwords, Output.All(lines).Apply(known => string.Concat(known)));
    }

    private static Output<string> LineOf(RedisUserArgs user, Output<string> password, bool ofSentinels)
    {
        var rules = ofSentinels
            ? (user.Rules ?? ServerUsers.OpenSentinelRules).ToOutput()
            : (user.Rules ?? ServerUsers.ApplicationRules).Apply(own => $"{own} {RefreshSelector}");
        return Output.Tuple(rules, password, Inputs.Text(user.PreviousPassword))
            .Apply(parts => UserLines.Format(user.Name, rules: parts.Item1, parts.Item2, parts.Item3));
    }

    private static Output<string> Password(
        ComponentScope scope, RedisUserArgs user, string role, RedisUsers? known)
    {
        if (user.Password is { } given)
            return Output.CreateSecret(given.ToOutput());
        if (known is not null && known.Passwords.TryGetValue(user.Name, out var same))
            return same;
        return Output.CreateSecret(RedisAuth.Generated(scope, $"{role}-{user.Name}"));
    }

    private static InputMap<string> Map(ImmutableSortedDictionary<string, Output<string>> passwords)
    {
        var map = new InputMap<string>();
        foreach (var (name, password) in passwords)
            map.Add(name, password);
        return map;
    }
}
