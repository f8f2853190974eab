using Pulumi;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>A user of applications, at the servers or at the Sentinels.</summary>
/// <param name="Name">The name of the user.</param>
/// <param name="Rules">Its permissions, as rules of ACL SETUSER.</param>
/// <param name="Password">Null for a default user that can't log in.</param>
internal sealed record AclUser(string Name, Output<string> Rules, UserPassword? Password)
{
    /// <summary>The name of the user with which clients log in if they only send a password.</summary>
    public const string Default = "default";

    /// <summary>
    /// What a user may do unless it has rules. Libraries and frameworks send INFO, ROLE, KEYS, SORT, FLUSHDB and CLIENT
    /// LIST, which Redis counts as dangerous. RedisInfra keeps its records in functions, and SCRIPT DEBUG can block a
    /// server.
    /// </summary>
    public const string ApplicationRules = "~* &* +@all -@admin -@dangerous"
        + " +info +role +keys +sort +sort_ro +flushdb +client|list -function -script|debug";

    /// <summary>What a user of Sentinels may do unless it has rules: find the servers, and follow failovers.</summary>
    public const string OpenSentinelRules = "&* +@connection +@pubsub -@dangerous -publish +info +role"
        + " +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves"
        + " +sentinel|sentinels";

    /// <summary>Lets every user hear of a promotion, whichever channels and commands its own rules allow.</summary>
    public const string RefreshSelector = $"(resetchannels &{PodLayout.RefreshChannel} +subscribe)";

    /// <summary>
    /// What no user may do while a takeover is declared. The old pods know the passwords. If somebody starts them
    /// again, they must neither replace their data with a copy of ours, nor make our master a replica.
    /// </summary>
    private const string NoReplication = "-sync -psync -replicaof -slaveof";

    /// <summary>The line of redis.conf.</summary>
    public Output<string> Line
    {
        get
        {
            if (Password is null)
                return Output.Create(UserLines.Off(Name));

            return Output.Tuple(Rules, Password.Current, Password.Others).Apply(values =>
            {
                var (rules, current, others) = values;
                return Name == Default && current is ""
                    ? UserLines.Open(Name, rules)
                    : UserLines.Format(Name, rules, [current, .. others.Split(' ')]);
            });
        }
    }

    /// <summary>The rules that a user has at the servers, as they are declared.</summary>
    public static Output<string> DeclaredRules(RedisComponentArgs args, string name) =>
        (args.Users.Find(user => user.Name == name)?.Rules ?? ApplicationRules).ToOutput();

    public static AclUser AtServers(RedisComponentArgs args, string name, UserPassword? password)
    {
        var takesOver = args is RedisTopologyArgs { Takeover: not null };
        var rules = DeclaredRules(args, name).Apply(own => takesOver ? WithoutReplication(own) : own);
        return new(name, Output.Format($"{rules} {RefreshSelector}"), password);
    }

    public static AclUser AtSentinels(IEnumerable<RedisUserArgs> declared, string name, UserPassword? password)
    {
        var rules = declared.FirstOrDefault(user => user.Name == name)?.Rules ?? OpenSentinelRules;
        return new(name, rules.ToOutput(), password);
    }

    /// <summary>A selector allows commands by itself, so each of them needs the exception, too.</summary>
    private static string WithoutReplication(string rules)
    {
        List<string> words = [];
        var isInSelector = false;
        foreach (var word in UserLines.Words(rules))
        {
            isInSelector |= word.StartsWith('(');
            var closesSelector = isInSelector && word.EndsWith(')');
            words.Add(closesSelector ? $"{word[..^1]} {NoReplication})" : word);
            isInSelector &= !closesSelector;
        }

        return string.Join(' ', words.Append(NoReplication));
    }
}
