using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Rpc;

namespace Pulumi.Hosting;

/// <summary>The run that the current program belongs to.</summary>
internal sealed record HostContext(
    string Organization,
    string Project,
    string Stack,
    bool IsDryRun,
    string RootDirectory,
    ImmutableDictionary<string, string> Config,
    ImmutableHashSet<string> SecretConfigKeys,
    IMonitor Monitor)
{
    private static readonly AsyncLocal<HostContext?> s_current = new();

    /// <summary>Set by tests of this SDK, in place of the environment.</summary>
    public static HostContext? Current { get => s_current.Value; set => s_current.Value = value; }

    /// <summary>The run that the language host has described in the environment.</summary>
    public static HostContext OfRun() => Current ?? new(
        Variable("PULUMI_ORGANIZATION") ?? "organization", Required("PULUMI_PROJECT"), Required("PULUMI_STACK"),
        bool.Parse(Required("PULUMI_DRY_RUN")), Variable("PULUMI_ROOT_DIRECTORY") ?? "", ReadConfig(), ReadSecretKeys(),
        new MonitorClient(Required("PULUMI_MONITOR"), new EngineClient(Required("PULUMI_ENGINE"))));

    public static ImmutableDictionary<string, string> ReadConfig() =>
        JsonNode.Parse(Variable("PULUMI_CONFIG") ?? "{}")!.AsObject()
            .ToImmutableDictionary(pair => CleanKey(pair.Key), pair => pair.Value?.ToString() ?? "");

    public static ImmutableHashSet<string> ReadSecretKeys() =>
        [.. JsonNode.Parse(Variable("PULUMI_CONFIG_SECRET_KEYS") ?? "[]")!.AsArray().Select(key => $"{key}")];

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static string Required(string name) => Variable(name) ?? throw new InvalidOperationException(
        $"Program run without the Pulumi engine available ({name} isn't set): run it with `pulumi up`.");

    /// <summary>"project:config:key" is an old way to write "project:key".</summary>
    private static string CleanKey(string key) =>
        key.Split(':', 3) is [var project, "config", var name] ? $"{project}:{name}" : key;
}
