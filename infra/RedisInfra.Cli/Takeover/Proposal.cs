using System.Numerics;
using RedisInfra.Components;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Takeover;

/// <summary>
/// A proposed deployment that resembles an existing installation, and is set to rehearse the takeover of that
/// installation.
/// </summary>
internal sealed record Proposal(TakeoverRequest Request, Installation Source, SourceSurvey Survey)
{
    /// <summary>The length from which a password doesn't need allowWeakPasswords.</summary>
    public const int StrongPassword = 16;

    private const long Mebibyte = 1 << 20;

    /// <summary>The Services that the clients of the installation use.</summary>
    public IReadOnlyList<string> Services { get; init; } = [];

    /// <summary>The Secret that has the installation's password; null if none is known.</summary>
    public (string Name, string Key)? Secret { get; init; }

    /// <summary>The length of the clients' password; 0 if they need none.</summary>
    public int PasswordLength { get; init; }

    public UserProposal Users { get; init; } = UserProposal.None;

    public bool HasOpenSentinels { get; init; }

    /// <summary>What becomes of the installation's nutcracker.yml; null if it has none.</summary>
    public PoolProposal? Pool { get; init; }

    /// <summary>The context of the kubeconfig that the user has named; null for the current context.</summary>
    public string? Context { get; init; }

    /// <summary>The settings of the stack file for which no Secret was found, and which the user has to set.</summary>
    public IEnumerable<string> MissingPasswords
    {
        get
        {
            if (PasswordLength > 0 && Secret is null && Users.HasDefaultUser)
                yield return "password";
            foreach (var setting in Users.MissingPasswords)
                yield return setting;
            if (Request.User is not null)
                yield return "takeover.password";
        }
    }

    private int Replicas =>
        (Source.Servers.Count(server => server.Watches is null) - Source.Masters.Count) / Source.Masters.Count;

    /// <summary>A master with replicas gets Sentinels, because only Sentinels make failovers possible.</summary>
    private BackupTopology Topology =>
        Source.Topology == BackupTopology.Standalone && Replicas > 0 ? BackupTopology.Sentinel : Source.Topology;

    private string Summary => $"{Source.Summary}: {Amounts.Count(Source.Keys, "key")}, {Amounts.Bytes(Source.Bytes)}";

    public string StackFile(string name) => string.Concat(Comments().Select(line => $"# {line}\n"))
        + "config:\n"
        + (Context is null ? "" : $"  kubernetes:context: {Setting.Literal(Context)}\n")
        + $"  redis-infra:redis:\n    {name}:\n      topology: {$"{Topology}".ToLowerInvariant()}\n"
        + string.Concat(Settings().SelectMany(setting => setting.Yaml()).Select(line => $"      {line}\n"));

    private IEnumerable<string> Comments()
    {
        yield return $"Takes over {Summary}.";
        yield return "While rehearse is set, no client is switched. Check which clients may connect.";
        if (Services.Count == 0)
            yield return "Name the Services of the clients as serviceAliases, or give the clients a new address.";
        if (Source.Ring is not null && PackageRelease.TwemproxyImage is null)
            yield return Docs.Link("Set the image of the proxies: docs/reference/images.md#twemproxy.");
        if (Request.User is { } user)
            yield return $"The deployment needs the password of the clients, and its takeover the password of {user}.";
        if (Request.Tls)
            yield return Docs.Link("Declare TLS with a certificate that the clients trust: docs/how-to/secure.md#tls.");
        if (Request is { Tls: true, TlsSecret: null })
            yield return "Unless the system trusts the old CA, set takeover.tlsSecretName to a Secret with its ca.crt.";
        if (Survey.NeededModules.ToList() is [_, ..] modules)
            yield return $"Declare these modules: {string.Join(", ", modules)}.";
        if (Survey.OtherTypes.ToList() is [_, ..] types)
            yield return $"Declare the modules for keys of the type {string.Join(", ", types)}.";
        if (Survey.BlockedForSwitch.ToList() is [_, ..] blocked)
            yield return $"It blocks {string.Join(", ", blocked)}, so its writers must be stopped for the switch.";
        foreach (var comment in Pool?.Comments ?? [])
            yield return comment;
    }

    private IEnumerable<Setting> Settings()
    {
        if (Request.Namespace != "")
            yield return Setting.Create("namespace", Request.Namespace);
        if (Source.Masters[0].Info.Text("valkey_version") != "")
            yield return new("engine", "valkey");
        if (Source.MasterName is { } master && Source.Ring is null)
            yield return Setting.Create("masterName", master);
        foreach (var setting in Pool is null ? Servers() : [Pools(Pool)])
            yield return setting;
        foreach (var setting in Passwords().Concat(Users.Settings()))
            yield return setting;
        if (Services.Count > 0)
            yield return Setting.Create("serviceAliases", Services);
        Setting?[] source =
        [
            Request.Service is { } service ? Setting.Create("service", service) : null,
            Request.Nodes.Count > 0 ? Setting.Create("nodes", Request.Nodes) : null,
            Request.NutcrackerFile is { } file ? Setting.Create("nutcrackerFile", file) : null,
            Request.Pool is { } pool ? Setting.Create("pool", pool) : null,
            Request.MasterName is { } name ? Setting.Create("masterName", name) : null,
            Request.User is { } user ? Setting.Create("user", user) : null,
            Request.Tls ? Setting.Create("tls", true) : null,
            Request.TlsSecret is { } secret ? Setting.Create("tlsSecretName", secret) : null,
            Setting.Create("rehearse", true),
        ];
        yield return new("takeover") { Inner = [.. source.OfType<Setting>()] };
    }

    private Setting Pools(PoolProposal pool) => new("pools")
    {
        Inner = [new(PoolProposal.Name) { Inner = [.. pool.Settings, .. Servers()] }],
    };

    private IEnumerable<Setting> Servers()
    {
        if (Topology is BackupTopology.Cluster or BackupTopology.Twemproxy)
            yield return Setting.Create("shards", Math.Max(Source.Masters.Count, Source.Ring is null ? 3 : 1));
        if (Topology == BackupTopology.Sentinel)
            yield return Setting.Create("replicas", Math.Max(Replicas, 1));
        else if (Topology != BackupTopology.Standalone)
            yield return Setting.Create("replicasPerShard", Replicas);
        foreach (var setting in Size().Concat(NoticedSettings()))
            yield return setting;
    }

    private IEnumerable<Setting> Size()
    {
        // Leave room for the largest master's maxmemory, or for 1.5 times its data if that is more.
        var data = Source.Masters.Max(
            master => Math.Max(master.Info.Number("maxmemory"), master.Info.DataMemory * 3 / 2));
        var memory = Enumerable.Range(1, 1 << 12).Select(steps => steps * 512)
            .First(size => MemoryBudget.Create(size * Mebibyte).Data >= data);
        var files = MemoryBudget.Files(MemoryBudget.Create(memory * Mebibyte).Data, persists: true);
        var disk = Math.Max(8, BitOperations.RoundUpToPowerOf2((uint)(files >> 30) + 1));
        yield return new("resources", $"{{ memory: {memory}Mi }}");
        yield return new("storage", $"{{ claims: {{ size: {disk}Gi }} }}");
    }

    private IEnumerable<Setting> NoticedSettings()
    {
        var changed = ClientSettings.Differences(Survey.Settings, ClientSettings.Defaults)
            .ToDictionary(setting => setting.Name, setting => setting.Old);
        if (changed.Remove(ClientSettings.Policy, out var policy))
            yield return Setting.Create("maxMemoryPolicy", policy);
        if (changed.Count > 0)
            yield return new("config") { Inner = [.. changed.Select(entry => Setting.Create(entry.Key, entry.Value))] };
    }

    private IEnumerable<Setting> Passwords()
    {
        yield return Password();
        var hasOpenSentinels = HasOpenSentinels && PasswordLength > 0 && Source.Ring is null;
        if (hasOpenSentinels)
            yield return Setting.Create("sentinelPassword", "");
        // With --user, the known password is that user's, and says nothing about the length of the clients' password.
        var isShort = PasswordLength < StrongPassword && Request.User is null;
        if (PasswordLength == 0 || isShort || hasOpenSentinels || Users.HasShortPassword)
            yield return Setting.Create("allowWeakPasswords", true);
    }

    private Setting Password()
    {
        if (!Users.HasDefaultUser)
            return Setting.Create("defaultUser", false);
        if (PasswordLength == 0)
            return Setting.Create("password", "");
        if (Secret is not { } secret)
            return UserProposal.UnknownPassword;
        return UserProposal.PasswordSecret(secret.Name, secret.Key);
    }
}
