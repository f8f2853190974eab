using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>The result of a short, read-only survey of a source's masters.</summary>
public sealed record SourceSurvey
{
    /// <summary>The commands that a switch needs while clients write.</summary>
    public const string Tracking = "CLIENT TRACKING";
    public const string Pause = "CLIENT PAUSE";
    public const string Kill = "CLIENT KILL";
    public const string Config = "CONFIG";

    /// <summary>The commands that a master has refused, of all that a takeover uses.</summary>
    public IReadOnlyList<string> Blocked { get; init; } = [];

    /// <summary>The number of keys that were measured.</summary>
    public long Sampled { get; init; }

    /// <summary>The largest measured keys, in descending order.</summary>
    public IReadOnlyList<(string Name, long Bytes)> Largest { get; init; } = [];

    /// <summary>The types of measured keys that belong to modules.</summary>
    public IReadOnlyList<string> ModuleTypes { get; init; } = [];

    /// <summary>The keys that clients have changed in a second, and the streams if clients use their groups.</summary>
    public IReadOnlyList<(string Name, long Bytes)> Busy { get; init; } = [];

    /// <summary>The names of the <see cref="OfficialModule"/>s that these keys and the indexes need.</summary>
    public IEnumerable<string> NeededModules => OfficialModule.All.Where(IsNeeded).Select(module => module.Name);

    /// <summary>The <see cref="ModuleTypes"/> that belong to no official module.</summary>
    public IEnumerable<string> OtherTypes =>
        ModuleTypes.Except(OfficialModule.All.SelectMany(module => module.KeyTypes));

    /// <summary>The names of the loaded modules.</summary>
    public IReadOnlyList<string> Modules { get; init; } = [];

    /// <summary>The names of search indexes.</summary>
    public IReadOnlyList<string> Indexes { get; init; } = [];

    /// <summary>The names of ACL users, without the default user and RedisInfra's own users.</summary>
    public IReadOnlyList<string> Users { get; init; } = [];

    /// <summary>What the users may run; null if the source doesn't show that.</summary>
    public SourceAcl? Acl { get; init; }

    /// <summary>The <see cref="ClientSettings"/> of the first master, as far as it shows them.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>();

    /// <summary>The fences that takeovers have set.</summary>
    public IReadOnlyList<WriteFence> Fences { get; init; } = [];

    /// <summary>The time of a command at the most distant master.</summary>
    public TimeSpan RoundTrip { get; init; }

    /// <summary>The blocked commands that a live switch needs. If there are any, writers must be stopped.</summary>
    public IEnumerable<string> BlockedForSwitch => Blocked.Intersect([Tracking, Pause, Kill, Config]);

    private bool IsNeeded(OfficialModule module) =>
        module == OfficialModule.Search ? Indexes.Count > 0 : module.KeyTypes.Intersect(ModuleTypes).Any();
}
