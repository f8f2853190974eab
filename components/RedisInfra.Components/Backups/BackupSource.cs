using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Files;

namespace RedisInfra.Components;

/// <summary>The full DNS name of a server, and the name of its shard.</summary>
internal sealed record ShardHost(string Shard, string Host);

/// <summary>Servers that share their keys, and so are in one backup: a deployment, or one of its pools.</summary>
/// <param name="Topology">The topology of the deployment.</param>
/// <param name="Server">The arguments of these servers.</param>
/// <param name="Servers">The addresses of all these servers.</param>
/// <param name="Pods">The label selector of their pods.</param>
/// <param name="Consent">See <see cref="BackupSettings.Consent"/>.</param>
internal sealed record BackupSource(
    BackupTopology Topology, IRedisServer Server, Output<ImmutableArray<BackupServer>> Servers, string Pods,
    Output<string> Consent)
{
    private const int DigestLength = 12;

    /// <summary>The label selector of their PVCs; null if these have the labels of the pods.</summary>
    public string? Pvcs { get; init; }

    /// <summary>The name of the twemproxy pool; null for other topologies.</summary>
    public string? Pool => Server.PoolName;

    /// <summary>The settings that decide which shard of the pool has a key; empty for other topologies.</summary>
    public string Ring { get; init; } = "";

    /// <inheritdoc cref="RestoreRequest.Ring"/>
    public string? RingLines { get; init; }

    /// <summary>What a Redis Cluster divides evenly among its shards; empty for other topologies.</summary>
    public string Balance { get; init; } = "";

    /// <summary>What follows the name of the deployment in paths: "/pool", or an empty string without a pool.</summary>
    public string Suffix => Pool is null ? "" : $"/{Pool}";

    /// <summary>The command-line arguments with which another server loads the files of these servers.</summary>
    public Output<ImmutableArray<string>> LoadArguments => ServerConfig.ValuesOf(Server).Apply(values =>
    {
        string[] databases = values.AmountOf("databases") is { } count ? ["--databases", $"{count}"] : [];
        return databases.Concat(ModuleArguments()).ToImmutableArray();
    });

    /// <param name="scope">The component's scope.</param>
    /// <param name="topology">The topology of the deployment.</param>
    /// <param name="server">The arguments of the servers.</param>
    /// <param name="hosts">The servers.</param>
    /// <param name="pods">The label selector of their pods; all servers of the component unless set.</param>
    public static BackupSource Create(
        RedisScope scope, BackupTopology topology, IRedisServer server, Output<IEnumerable<ShardHost>> hosts,
        string? pods = null)
    {
        var port = scope.Credentials.Port;
        var servers = hosts.Apply(
            known => known.Select(host => new BackupServer(host.Shard, host.Host, port)).ToImmutableArray());
        pods ??= Labels.Text(Labels.Selector(scope.Name));
        return new BackupSource(topology, server, servers, pods, ConsentOf(scope, server));
    }

    /// <summary>
    /// A digest of the consent to losses; empty if there is none. The digest includes the configuration: a code
    /// allows only one change, but in a cache, each new configuration may lose data.
    /// </summary>
    private static Output<string> ConsentOf(RedisScope scope, IRedisServer server)
    {
        if (server.Args.AllowedLosses is null)
            return Output.Create("");
        return ServerConfig.ValuesOf(scope.Namespace, server)
            .Apply(values => ServerConfig.Render(server.Args.Storage, server.Args.Persistence, values)
                + LiveSettings.ShareOf(values))
            .Apply(config => Naming.Digest(server.Args.AllowedLosses + config, DigestLength));
    }

    private IEnumerable<string> ModuleArguments() =>
        Server.Args.Modules.SelectMany(
            module => ConfigText.Lines($"--loadmodule {module.Path} {module.Args}").Single());
}
