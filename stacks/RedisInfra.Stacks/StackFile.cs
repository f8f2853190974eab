using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Stacks;

/// <summary>The values of Pulumi's configuration for this program, not yet read. A null value isn't set.</summary>
/// <param name="Redis">redis-infra:redis.</param>
/// <param name="Images">redis-infra:images.</param>
/// <param name="Namespace">kubernetes:namespace, or the namespace of the kubeconfig's context.</param>
internal sealed record RawConfig(JsonElement? Redis, JsonElement? Images = null, string? Namespace = null);

/// <summary>Reads a stack file; refuses an invalid one with all its errors at once.</summary>
internal sealed class StackFile
{
    private const string RedisKey = "redis-infra:redis";
    private const string ImagesKey = "redis-infra:images";

    private readonly Violations _violations;
    private readonly RawConfig _config;
    private readonly SiteSettings _site;

    private StackFile(string stack, RawConfig config)
    {
        _violations = new Violations($"Pulumi.{stack}.yaml");
        _config = config;
        _site = new SiteSettings(ReadImages(), config.Namespace);
    }

    /// <summary>The deployments, ordered by name.</summary>
    /// <exception cref="DiagnosticException">The stack file has errors; contains all of them.</exception>
    public static async Task<ImmutableArray<StackDeployment>> ReadAsync(string stack, RawConfig config)
    {
        var file = new StackFile(stack, config);
        var deployments = await file.ReadDeploymentsAsync();
        if (file._violations.Any())
            throw new DiagnosticException([.. file._violations]);
        return deployments;
    }

    private async Task<ImmutableArray<StackDeployment>> ReadDeploymentsAsync()
    {
        if (_config.Redis is null)
            _violations.Add(StackFileErrors.NoDeployments, RedisKey, "This key is missing.");

        var reader = new SettingsReader(_violations, RedisKey, _config.Redis);
        var deployments = ImmutableArray.CreateBuilder<StackDeployment>();
        foreach (var name in reader.Keys.Order(StringComparer.Ordinal))
        {
            if (reader.Group(name) is { Exists: true } group)
                deployments.Add(await ReadAsync(name, group));
        }

        reader.Finish();
        if (reader.Exists)
            CheckNodePorts(reader, _config.Redis!.Value);
        return deployments.ToImmutable();
    }

    private async Task<StackDeployment> ReadAsync(string name, SettingsReader reader)
    {
        var word = reader.Word("topology", [.. StackTopology.All.Select(topology => topology.Word)]);
        var topology = StackTopology.All.FirstOrDefault(topology => topology.Word == word) ?? StackTopology.All[0];
        var args = topology.Args();
        var version = args is RedisComponentArgs ? Version(reader) : null;
        var deployment = new DeploymentReader(reader, _site with { Version = version });
        deployment.Fill(args);
        CheckIdleKeys(args, reader);
        deployment.Report(await topology.Check(name, args).AllAsync());
        return new StackDeployment(name, topology, (RedisInfraArgs)args) { Protect = reader.Flag("protect") };
    }

    /// <summary>
    /// Reads the version for the default image; null if it isn't set. An image of the deployment, or else an image in
    /// <c>redis-infra:images</c>, takes precedence.
    /// </summary>
    private static string? Version(SettingsReader reader)
    {
        if (reader.Text("version") is not { } text)
            return null;
        if (reader.Has("image"))
            reader.Findings.AddConflict(reader.PathOf("image"), "`version` is set", "An image has its own version.");

        var parts = text.Split('-', 2)[0].Split('.');
        if (parts.Length != 3 || !parts.All(part => int.TryParse(part, out _)))
        {
            reader.Findings.AddMalformed(
                reader.PathOf("version"), text, "an exact version", "Write three numbers, such as \"8.8.6\".");
        }
        else if (int.Parse(parts[0], CultureInfo.InvariantCulture) < 7)
        {
            reader.Findings.Add(
                ArgumentErrors.InvalidValue, reader.PathOf("version"), $"The version {text} is too old.",
                "Redis can only announce its host name since 7.0.", "Use 7.0.0 or newer.");
        }

        return text;
    }

    /// <summary>
    /// Refuses keys that have no effect because of another key. The component can't check this, because its arguments
    /// don't show which keys were written.
    /// </summary>
    public static void CheckIdleKeys(ResourceArgs args, SettingsReader reader)
    {
        static void Refuse(SettingsReader group, string key, string cause)
        {
            if (!group.Has(key))
                return;
            group.Findings.Add(
                ArgumentErrors.Conflict, group.PathOf(key), "This key has no effect.", cause, "Remove it.");
        }

        var monitoring = reader.Group("monitoring");
        if (args.GetType().GetProperty("Monitoring")?.GetValue(args) is RedisMonitoringArgs { Alerts: false })
        {
            Refuse(monitoring, "disabledAlerts", "All alerts are turned off.");
            Refuse(monitoring, "alertLabels", "All alerts are turned off.");
        }

        if (args is RedisStandaloneArgs)
        {
            Refuse(reader.Group("placement"), "spread", "There is only one server.");
            Refuse(reader.Group("placement"), "topologyKey", "There is only one server.");
            Refuse(reader.Group("placement"), "faultTolerance", "There is only one server.");
        }

        if (args is not ZookeeperEnsembleArgs ensemble)
            return;
        Refuse(monitoring, "image", "ZooKeeper needs no exporter.");
        Refuse(monitoring, "resources", "ZooKeeper needs no exporter.");
        if (ensemble is { Monitoring: not null, Metrics: false })
            Refuse(reader, "metrics", "With `monitoring`, metrics are always on.");
        if (reader.Group("serverServices") is { Exists: true } services && !services.Has("type"))
            services.Missing("type", remedy: "Set it to NodePort, LoadBalancer or ClusterIP.");
    }

    /// <summary>
    /// Refuses a node port that is used twice. The API server would only notice it when the second Service is created,
    /// after many other objects.
    /// </summary>
    private static void CheckNodePorts(SettingsReader reader, JsonElement redis)
    {
        var ports = NodePortsIn(redis);
        foreach (var sharing in ports.Distinct().GroupBy(entry => entry.Port))
        {
            foreach (var second in sharing.Skip(1))
            {
                var first = sharing.First();
                reader.Findings.Add(
                    ArgumentErrors.Duplicate, reader.PathOf($"{second.Deployment}.{second.Key}"),
                    $"The node port {sharing.Key} is already used by `{first.Deployment}.{first.Key}`.",
                    remedy: "Choose another port, or leave it out to get a free one.");
            }
        }
    }

    private static IEnumerable<(string Deployment, string Key, string Port)> NodePortsIn(JsonElement redis)
    {
        foreach (var deployment in KeysOf(redis))
        {
            foreach (var service in KeysOf(deployment.Value))
            {
                foreach (var key in KeysOf(service.Value).Where(key => key.Name is "nodePort" or "nodePorts"))
                {
                    foreach (var port in NumbersIn(key.Value))
                        yield return (deployment.Name, $"{service.Name}.{key.Name}", port.GetRawText());
                }
            }
        }
    }

    private static IEnumerable<JsonProperty> KeysOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Object ? value.EnumerateObject() : [];

    private static IEnumerable<JsonElement> NumbersIn(JsonElement value)
    {
        var items = value.ValueKind == JsonValueKind.Array ? value.EnumerateArray().ToArray() : [value];
        return items.Where(item => item.ValueKind == JsonValueKind.Number);
    }

    private Dictionary<string, string?> ReadImages()
    {
        var reader = new SettingsReader(_violations, ImagesKey, _config.Images);
        var images = SiteSettings.ImageKeys.ToDictionary(key => key, reader.Text);
        reader.Finish();
        foreach (var (key, image) in images)
        {
            if (image is not null && !ValueRules.IsPinned(image))
            {
                ValueRules.RequirePinnedImage(reader.PathOf(key), image, _violations);
                // The error is reported once, not again for each deployment with this image.
                images[key] = key == "valkey" ? Images.Valkey : Images.Redis;
            }
        }

        return images;
    }
}
