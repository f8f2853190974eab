using RedisInfra.Components;

namespace Lab.Tests.Walk;

/// <summary>One thing that a user does.</summary>
/// <param name="Action">Its row in the summary.</param>
/// <param name="Change">What differs in the stack file; "" for nothing.</param>
/// <param name="File">The stack file with which the command runs.</param>
/// <param name="Command">The words after <c>redisinfra</c>.</param>
internal sealed record Step(string Action, string Change, StackText File, string Command = Step.Up)
{
    public const string Up = "up --yes";
    public const string Scale = "scale";
    public const string Flush = "flush and undo";

    /// <summary>A line for the shell that deletes keys, which the command must bring back; null for none.</summary>
    public string? Accident { get; init; }

    /// <summary>What the change may do.</summary>
    public ChangeKind Kinds { get; init; }

    /// <summary>Whether keys or pods with keys may move, so that a mishap can do the most harm.</summary>
    public bool IsRisky => Action == Scale || (Kinds & (ChangeKind.MovesData | ChangeKind.LosesData)) != 0;
}

/// <summary>Draws the stack files and the commands for one deployment. It only depends on its random numbers.</summary>
internal sealed class Steps(string topology, string @namespace, Random random)
{
    public const string Name = "orders";

    /// <summary>Selects the servers, also those of a pool, whose shards have names of their own.</summary>
    public const string ServerLabels = "app.kubernetes.io/component in (node,server)";

    /// <summary>Most settings are harmless, so a kind of change is drawn first, and then one of its settings.</summary>
    private static readonly ChangeKind[] s_kinds =
    [
        ChangeKind.MovesData, ChangeKind.LosesData, ChangeKind.LosesData, ChangeKind.Restart, ChangeKind.Restart,
        ChangeKind.Live, ChangeKind.Live, ChangeKind.Refused, ChangeKind.Nothing,
    ];

    private static readonly string[] s_counts = ["shards", "replicasPerShard", "replicas", "sentinels", "servers"];

    /// <summary>The settings that can't change later, and the shards, so that a scale-in can come first.</summary>
    private static readonly string[] s_drawnAtFirst = ["storage", "engine", "workload", "replicasPerShard", "shards"];

    private readonly IReadOnlyList<Setting> _settings = Setting.AllOf(topology);

    /// <summary>The beginning of the paths of the servers' settings.</summary>
    private string Servers => topology == "twemproxy" ? $"{Name}.{Setting.Pool}" : $"{Name}.";

    private string RestoredName => topology == "twemproxy" ? $"{Name}-main" : Name;

    /// <summary>Declares a small deployment, with the defaults of the settings that can't change later.</summary>
    public StackText Smallest(StackText file)
    {
        const string Proxies = "proxy: { replicas: 1, resources: { cpu: 20m, memory: 64Mi } }";
        const string AnyPlace = "placement: { faultTolerance: none }";
        var own = topology switch
        {
            "standalone" => "",
            "sentinel" => $"{AnyPlace}, {Proxies}, replicas: 1",
            "twemproxy" => $"{AnyPlace}, {Proxies}, pools: {{ main: {{ shards: 2 }} }}",
            _ => AnyPlace,
        };
        var memory = topology == "zookeeper" ? "256Mi" : "128Mi";
        return file.With(Name, $"{{ topology: {topology}, clients: [{{ cidr: 10.250.0.0/24 }}], {own} }}")
            .With($"{Servers}resources", $"{{ cpu: 20m, memory: {memory} }}");
    }

    public StackText DrawFirst(StackText file)
    {
        var first = Named(s_drawnAtFirst)
            .Aggregate(Smallest(file), (drawn, setting) => With(drawn, setting, Pick(setting.Values)));
        var needsConsent = first.Find($"{Name}.workload") == "deployment" && !SurvivesEviction(first);
        return needsConsent ? DrawFirst(file) : first;
    }

    /// <param name="history">The stack files that were applied, the current one last.</param>
    /// <param name="pods">The names of the deployment's pods.</param>
    /// <param name="favorite">The beginning of an action that about every second step should have; "" for none.</param>
    public Step Draw(IReadOnlyList<StackText> history, IReadOnlyList<string> pods, string favorite)
    {
        const int Draws = 15;
        var step = Draw(history, pods);
        for (var draw = 1; draw < Draws && !step.Action.StartsWith(favorite, StringComparison.Ordinal); draw++)
            step = Draw(history, pods);
        return step;
    }

    public Step Draw(IReadOnlyList<StackText> history, IReadOnlyList<string> pods)
    {
        var file = history[^1];
        // Nearly everything is refused while a deployment is stopped.
        if (IsStopped(file) && random.Next(3) > 0)
            return Start(file);

        Step? step = null;
        while (step is null)
        {
            step = random.Next(24) switch
            {
                < 7 => Set(Step.Scale, file, Named(s_counts)),
                < 12 => Set("set a setting", file, OfOneKind()),
                < 14 => Set("set a directive", file, _settings.Where(setting => setting.IsDirective)),
                < 16 => Remove(file),
                < 18 => GoBack(history),
                < 21 => RunCommand(file, pods),
                < 22 => FlushOne(file, pods),
                _ => BackUp(file),
            };
        }

        return step;
    }

    public static Step Start(StackText file) => new("start", "remove stopped", file.With($"{Name}.stopped", null));

    public static bool IsStopped(StackText file) => file.Find($"{Name}.stopped") == "true";

    /// <summary>The number of databases that clients can select.</summary>
    public int DatabasesOf(StackText file) =>
        topology is "standalone" or "sentinel" ? int.Parse(file.Find($"{Name}.config.databases") ?? "16") : 1;

    /// <summary>Whether a volume or another pod has the keys of a pod that is evicted.</summary>
    public bool SurvivesEviction(StackText file)
    {
        var hasReplicas = topology switch
        {
            "standalone" => false,
            "sentinel" => true,
            "zookeeper" => Find("servers") != "1",
            _ => Find("replicasPerShard") is not (null or "0"),
        };
        var savesNothing = Find("persistence.appendOnly") == "off" && Find("persistence.snapshots") == "false";
        return hasReplicas || (Find("storage.ephemeral") is null && !savesNothing);

        string? Find(string path) => file.Find(Servers + path);
    }

    /// <summary>Whether the servers run, and have replicas and an AOF on a volume.</summary>
    public bool SurvivesFaults(StackText file)
    {
        var replicas = file.Find($"{Servers}replicasPerShard") ?? (topology == "twemproxy" ? "0" : "1");
        var hasVolumes = file.Find($"{Servers}storage.ephemeral") is null;
        var hasAof = file.Find($"{Servers}persistence.appendOnly") != "off";
        var hasReplicas = topology is not ("standalone" or "zookeeper") && replicas != "0";
        return hasReplicas && hasVolumes && hasAof && !IsStopped(file);
    }

    public T Pick<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];

    public StackText With(StackText file, Setting setting, string value) => file.With(
        $"{Name}.{setting.Path}",
        value.Replace("$NAMESPACE", @namespace).Replace("$RANDOM", $"r{random.NextInt64():x16}"));

    private IEnumerable<Setting> Named(params string[] names) =>
        _settings.Where(setting => names.Contains(setting.Path.Replace(Setting.Pool, "")));

    private IEnumerable<Setting> OfOneKind()
    {
        var kind = Pick(s_kinds);
        return _settings.Where(setting => !setting.IsDirective && setting.Kinds.HasFlag(kind));
    }

    private Step? Set(string action, StackText file, IEnumerable<Setting> settings)
    {
        var changes = (
            from setting in settings
            where setting.Group is null || file.Find($"{Name}.{setting.Group}") is not null
            let values = setting.Values.Except([file.Find($"{Name}.{setting.Path}") ?? ""]).ToList()
            where values.Count > 0
            select (Setting: setting, Values: values)).ToList();
        if (changes.Count == 0)
            return null;

        var (drawn, candidates) = Pick(changes);
        var value = Pick(candidates);
        return new(action, $"{drawn.Path}: {value}", With(file, drawn, value)) { Kinds = KindsWithin(drawn) };
    }

    private Step? Remove(StackText file)
    {
        var present = _settings.Where(setting => file.Find($"{Name}.{setting.Path}") is not null);
        var removable = present.Where(setting => !setting.IsNeeded).ToList();
        if (removable.Count == 0)
            return null;

        var drawn = Pick(removable);
        var action = drawn.IsDirective ? "remove a directive" : "remove a setting";
        var without = file.With($"{Name}.{drawn.Path}", null);
        return new(action, $"remove {drawn.Path}", without) { Kinds = KindsWithin(drawn) };
    }

    private ChangeKind KindsWithin(Setting group) => _settings
        .Where(setting => setting.Path.StartsWith($"{group.Path}.", StringComparison.Ordinal))
        .Aggregate(group.Kinds, (kinds, setting) => kinds | setting.Kinds);

    private Step? GoBack(IReadOnlyList<StackText> history)
    {
        var earlier = Pick(history);
        if (earlier == history[^1])
            return null;
        return new("go back", "go back to an earlier file", earlier) { Kinds = ChangeKind.MovesData };
    }

    private Step RunCommand(StackText file, IReadOnlyList<string> pods)
    {
        var pod = pods.Count == 0 ? "" : Pick(pods);
        var command = Pick(
        [
            Step.Up, "refresh --yes", "events", "top --load-time 1s", $"restart {Name} --yes",
            $"restart {Name} {pod} --yes", $"switchover {Name} {pod} --yes", "report",
            $"failover {Name} --lost --yes",
        ]);
        var verb = command.Split(' ')[0];
        var usesRecord = verb is not ("up" or "refresh") && random.Next(2) == 0;
        // The walk's stack is only selected by a variable, which a namespace overrules.
        return new(verb, "", file, usesRecord ? $"{command} -n $NS" : command);
    }

    /// <summary>docs/data-loss.md names a flush without an AOF. A replica refuses the flush.</summary>
    private Step? FlushOne(StackText file, IReadOnlyList<string> pods)
    {
        if (topology == "zookeeper" || pods.Count == 0 || file.Find($"{Servers}persistence.appendOnly") == "off")
            return null;

        var flush = $"redisinfra connect {Name} --pod {Pick(pods)} -- {Pick(["FLUSHALL", "FLUSHDB ASYNC"])}";
        var untilNoted = "timeout 30 sh -c 'until redisinfra status | grep -- --before-flush; do :; done'";
        return new(Step.Flush, "", file, $"restore {RestoredName} --before-flush --yes")
        {
            Accident = $"{flush} && {untilNoted}",
        };
    }

    private Step? BackUp(StackText file)
    {
        if (file.Find($"{Name}.backups") is null)
            return Set("set a setting", file, Named("backups"));

        var restore = $"restore {RestoredName} --backup latest --yes";
        var command = Pick(["backup run", "backup run", "backup verify", restore]);
        return new(command.Split(' ')[0], "", file, command);
    }
}
