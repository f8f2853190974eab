using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Cli.Takeover;

/// <summary>
/// Translates a pool of a nutcracker.yml. Each of its keys becomes a setting, or a comment that says why it doesn't. So
/// does a missing key if nutcracker's default differs from ours.
/// </summary>
internal sealed class PoolProposal
{
    /// <summary>The name of the proposed pool, which is the default name.</summary>
    public const string Name = "main";

    // The defaults of nutcracker, from nc_conf.h.
    private const int DefaultFailureLimit = 2;
    private const int DefaultRetryTimeoutMs = 30_000;

    // The ranges that a stack file allows.
    private const int MaxTimeoutMs = 60_000;
    private const int MaxFailureLimit = 1000;
    private const int MinRetryTimeoutMs = 1000;
    private const int MaxRetryTimeoutMs = 3_600_000;
    private const int MaxWeight = 1000;

    /// <summary>The keys for which a stack file has no setting, each with the reason.</summary>
    private static readonly (string Key, string Reason)[] s_keysWithoutSetting =
    [
        ("backlog", "the proxies use nutcracker's default of 512"),
        ("client_connections", "nutcracker doesn't enforce this limit"),
        ("redis", "all pools are Redis pools"),
        ("redis_db", "all pools use database 0"),
        ("reuseport", "each proxy has a pod of its own"),
        ("server_connections", "the proxies use one connection to each shard, which keeps requests in order"),
    ];

    private readonly NutcrackerSettings _file;
    private readonly List<Setting> _settings = [];
    private readonly List<string> _comments = [];

    public PoolProposal(NutcrackerSettings file)
    {
        _file = file;
        if (Pool.Name != Name)
            _comments.Add($"The pool {Pool.Name} is called {Name} here. Clients don't see its name.");
        AddPort();
        AddHashing();
        AddServers();
        AddTimeout();
        AddEjection();
        AddConnections();
        foreach (var (key, reason) in s_keysWithoutSetting)
            LeaveOut(key, reason);
        foreach (var other in file.OtherPools)
            AddOtherPool(other);
    }

    public IReadOnlyList<Setting> Settings => _settings;

    public IReadOnlyList<string> Comments => _comments;

    private RingPool Pool => _file.Pool;

    private static Setting Duration(string key, int milliseconds) => new(key, $"{milliseconds}ms");

    private void AddPort()
    {
        if (Pool.Listen.StartsWith('/') || Pool.ListenPort() is not { } port)
        {
            LeaveOut("listen", "clients can't use a Unix socket, and must connect to the Service at port 22121");
            return;
        }

        _settings.Add(Setting.Create("port", port));
        var host = Pool.Listen[..Pool.Listen.LastIndexOf(':')];
        if (host is not ("0.0.0.0" or "::"))
            Comment("listen", "only keeps its port: clients connect to the Service");
    }

    private void AddHashing()
    {
        _settings.Add(new("hash", RingNames.NameOf(Pool.Hash)));
        _settings.Add(new("distribution", RingNames.NameOf(Pool.Distribution)));

        var isPrintable = Pool.HashTag.Length == 2 && Pool.HashTag.All(character => character is > ' ' and <= '~');
        _settings.Add(Setting.Create("hashTag", isPrintable ? Pool.HashTag : ""));
        if (!isPrintable)
            LeaveOut("hash_tag", "it needs two printable ASCII characters. Keys that share a tag may be separated");
    }

    private void AddServers()
    {
        _comments.Add("servers: the shards get new names and addresses. The takeover copies each key to its shard.");
        var weights = Pool.Servers.Select(server => server.Weight).ToList();
        if (weights.Distinct().Count() == 1)
        {
            if (weights[0] != 1)
                _comments.Add($"servers: the weight {weights[0]} is left out, because all servers have it.");
            return;
        }

        var largest = weights.Max();
        if (largest > MaxWeight)
        {
            weights = [.. weights.Select(weight => (int)Math.Max(1, (long)weight * MaxWeight / largest))];
            _comments.Add($"servers: the weights are scaled down, because a weight is at most {MaxWeight}.");
        }

        var byShard = string.Join(", ", weights.Select((weight, shard) => $"\"{shard}\": {weight}"));
        _settings.Add(new("weights", $"{{ {byShard} }}"));
    }

    private void AddTimeout()
    {
        // nutcracker treats 0 like a missing timeout.
        if (Pool.TimeoutMs is int timeout and > 0)
        {
            _settings.Add(Duration("timeout", Limit("timeout", timeout, 1, MaxTimeoutMs)));
            return;
        }

        _settings.Add(new("timeout", "none"));
        _comments.Add("timeout: the old proxies have none. Set one, or requests wait forever for a lost shard.");
    }

    private void AddEjection()
    {
        if (!_file.IsOn("auto_eject_hosts"))
        {
            LeaveOut("auto_eject_hosts", "no shard is ejected by default");
            LeaveOut("server_failure_limit", "it has no effect without auto_eject_hosts");
            LeaveOut("server_retry_timeout", "it has no effect without auto_eject_hosts");
            return;
        }

        var failures = _file.Number("server_failure_limit") ?? DefaultFailureLimit;
        var retryMs = _file.Number("server_retry_timeout") ?? DefaultRetryTimeoutMs;
        _settings.Add(
            Setting.Create("ejectAfterFailures", Limit("server_failure_limit", failures, 1, MaxFailureLimit)));
        _settings.Add(
            Duration("ejectFor", Limit("server_retry_timeout", retryMs, MinRetryTimeoutMs, MaxRetryTimeoutMs)));
        Comment("auto_eject_hosts", "is kept, but only suits a cache: writes during an ejection aren't found later");
    }

    private void AddConnections()
    {
        if (_file.Values.ContainsKey("preconnect"))
            _settings.Add(Setting.Create("preconnect", _file.IsOn("preconnect")));
        _comments.Add("tcpkeepalive is always on, so that the proxies notice clients that have disappeared.");
        if (Pool.HasPassword)
            _comments.Add("redis_auth isn't printed. The deployment's password must be the same.");
    }

    private void AddOtherPool(RingPool other) => _comments.Add(other.IsRedis
        ? $"The pool {other.Name} needs a deployment of its own: run inspect again with --pool {other.Name}."
        : $"The pool {other.Name} is left out: its servers are memcached.");

    /// <summary>Returns the nearest value that a stack file allows, and says so if that is another value.</summary>
    private int Limit(string key, int value, int min, int max)
    {
        var allowed = Math.Clamp(value, min, max);
        if (allowed != value)
            Comment(key, $"becomes {allowed}, because it must be from {min} to {max}");
        return allowed;
    }

    private void LeaveOut(string key, string reason) => Comment(key, $"is left out: {reason}");

    /// <summary>Comments on a key, if the file has it.</summary>
    private void Comment(string key, string text)
    {
        if (_file.Values.TryGetValue(key, out var value))
            _comments.Add($"\"{key}: {value.ReplaceLineEndings(" ")}\" {text}.");
    }
}
