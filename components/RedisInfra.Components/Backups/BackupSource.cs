using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>Servers that share their keys, and so are in one backup: a deployment, or one of its pools.</summary>
/// <param name="Topology">What they are.</param>
/// <param name="Servers">All of them.</param>
/// <param name="Pods">The label selector of their pods.</param>
/// <param name="Server">Their engine and image.</param>
/// <param name="Resources">Those of one of them.</param>
/// <param name="Arguments">What a server needs to load their files, as on its command line.</param>
/// <param name="Consent">As <see cref="BackupSettings.Consent"/>.</param>
internal sealed record BackupSource(
    BackupTopology Topology, Output<ImmutableArray<BackupServer>> Servers, string Pods, RedisComponentArgs Server,
    RedisResourcesArgs Resources, Output<ImmutableArray<string>> Arguments, Output<string> Consent)
{
    /// <summary>The name of the pool, and what decides which of its shards has a key; null for others.</summary>
    public (string Name, string Ring)? Pool { get; init; }

    /// <summary>What follows the name of the deployment in paths: "/pool", or nothing.</summary>
    public string Suffix => Pool is var (name, _) ? $"/{name}" : "";
}
