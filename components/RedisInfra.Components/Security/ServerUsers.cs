using Pulumi;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>The users of applications at a component's servers.</summary>
/// <param name="Auth">The user in the connection string: the default user, or the first declared user.</param>
/// <param name="DeclaredUsers">The declared users; null if there are none.</param>
/// <param name="Lines">The lines of redis.conf for all of them.</param>
internal sealed record ServerUsers(RedisAuth Auth, RedisUsers? DeclaredUsers, Output<string> Lines)
{
    /// <summary>The name of the user with which clients log in if they only send a password.</summary>
    public const string Default = "default";

    /// <summary>
    /// What clients may do without a password. Admin commands are excluded, because they would reveal or change the
    /// passwords of the system users. And a Sentinel of another set, which knows an old address, could make the server
    /// its replica.
    /// </summary>
    private const string OpenRules = "~* &* +@all -@admin +role";

    /// <summary>
    /// What a declared user may do unless it has rules. Libraries and frameworks send INFO, ROLE, KEYS and SORT, which
    /// Redis counts as dangerous. RedisInfra keeps its records in functions, and SCRIPT DEBUG can block a server.
    /// </summary>
    public const string ApplicationRules =
        "~* &* +@all -@admin -@dangerous +info +role +keys +sort +sort_ro -function -script|debug";

    private const string AllRules = "~* &* +@all";

    /// <summary>
    /// What clients may do while a takeover is declared. The old pods know the password. If somebody starts them again,
    /// they must neither replace their data with a copy of ours, nor make our master a replica.
    /// </summary>
    private const string TakeoverRules = $"{AllRules} -sync -psync -replicaof -slaveof";

    /// <summary>
    /// What clients may do at Sentinels without a password or rules: only find the servers and follow failovers.
    /// </summary>
    public const string OpenSentinelRules = "&* +@connection +@pubsub -@dangerous -publish +info +role"
        + " +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves"
        + " +sentinel|sentinels";

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The component's arguments.</param>
    public static ServerUsers Create(ComponentScope scope, RedisServerArgs args)
    {
        var declared = RedisUsers.Create(scope, args.Users, scope.Name, Labels.Create(scope.Name, "users"));
        var labels = Labels.Create(scope.Name, "auth");
        if (!args.DefaultUser)
        {
            var first = args.Users[0].Name;
            var user = RedisAuth.Create(scope, declared!.Passwords[first], labels, user: first);
            return new ServerUsers(user, declared, LinesWithoutDefault(declared));
        }

        var auth = RedisAuth.Create(scope, args.Password, labels);
        var rules = args.Takeover is null ? AllRules : TakeoverRules;
        return new ServerUsers(auth, declared, LinesOf(auth.Password, args.PreviousPassword, declared, rules: rules));
    }

    /// <summary>The commands that each user may run. This has no passwords and no keys, so it isn't secret.</summary>
    public static Output<Dictionary<string, CommandRules>> DescribePermissions(RedisServerArgs args)
    {
        var users = args.Users
            .Select(user => (user.Rules ?? ApplicationRules).Apply(rules => (user.Name, Rules: rules)))
            .ToList();
        if (args.DefaultUser && args.Password is { } declared)
            users.Add(declared.Apply(password => (Default, password is "" ? OpenRules : AllRules)));
        var permissions = Output.All(users)
            .Apply(known => known.ToDictionary(user => user.Name, user => CommandRules.Parse(user.Rules)));
        return Output.Unsecret(permissions);
    }

    /// <summary>The lines of declared users, and of a default user that can't log in.</summary>
    /// <param name="declared">The declared users; null if there are none.</param>
    public static Output<string> LinesWithoutDefault(RedisUsers? declared) =>
        (declared?.Lines ?? Output.Create("")).Apply(lines => UserLines.Off(Default) + lines);

    /// <summary>The lines of the default user and of declared users.</summary>
    /// <param name="password">The password of the default user; empty if clients don't log in.</param>
    /// <param name="previous">A second password that is accepted; null if there is none.</param>
    /// <param name="declared">The declared users; null if there are none.</param>
    /// <param name="ofSentinels">Whether the lines are for Sentinels.</param>
    /// <param name="rules">What the default user may do if it has a password.</param>
    public static Output<string> LinesOf(
        Output<string> password, Input<string>? previous, RedisUsers? declared, bool ofSentinels = false,
        string rules = AllRules) =>
        Output.Tuple(password, Inputs.Text(previous), declared?.Lines ?? Output.Create("")).Apply(values =>
        {
            var (current, old, declaredLines) = values;
            var openRules = ofSentinels ? OpenSentinelRules : OpenRules;
            var defaultLine = current is ""
                ? UserLines.Open(Default, openRules)
                : UserLines.Format(Default, rules, current, old);
            return defaultLine + declaredLines;
        });
}
