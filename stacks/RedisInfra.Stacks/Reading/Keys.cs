using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Reading;

/// <summary>
/// The stack file's names for the arguments of components and for their values. These are the C# names in camelCase,
/// except for the names that this class lists.
/// </summary>
internal static class Keys
{
    /// <summary>
    /// The keys that differ from the name of their argument. A dot leads into a group, and a leading slash starts from
    /// the deployment.
    /// </summary>
    private static readonly Dictionary<string, string> s_otherKeys = new()
    {
        [nameof(RedisClusterArgs.ImagePullPolicy)] = "pod.pullPolicy",
        [nameof(RedisClusterArgs.ImagePullSecrets)] = "pod.pullSecrets",
        [nameof(RedisPersistence.SnapshotRules)] = "snapshots",
        [nameof(RedisTlsArgs.Issuer)] = "issuer.name",
        [nameof(RedisTlsArgs.IssuerKind)] = "issuer.kind",
        [nameof(RedisTlsArgs.IssuerGroup)] = "issuer.group",
        [nameof(RedisBackupArgs.KeepLast)] = "keep.last",
        [nameof(RedisBackupArgs.KeepDaily)] = "keep.daily",
        [nameof(RedisBackupArgs.KeepWeekly)] = "keep.weekly",
        [nameof(RedisBackupArgs.KeepMonthly)] = "keep.monthly",
        [nameof(RedisSentinelProxyArgs.WriteService)] = "/service",
        [nameof(RedisSentinelProxyArgs.ReadService)] = "/readService",
        [nameof(ZookeeperEnsembleArgs.ServerServices)] = "serverServices.type",
        [nameof(ZookeeperEnsembleArgs.ServerNodePorts)] = "serverServices.nodePorts",
    };

    /// <summary>The value in a stack file that sets an argument to null, where null isn't its default.</summary>
    private static readonly Dictionary<(Type, string), string> s_nones = new()
    {
        [(typeof(RedisPodArgs), nameof(RedisPodArgs.UserId))] = "none",
        [(typeof(RedisSentinelArgs), nameof(RedisSentinelArgs.Proxy))] = "none",
        [(typeof(TwemproxyRingArgs), nameof(TwemproxyRingArgs.Timeout))] = "none",
        [(typeof(TwemproxyRingArgs), nameof(TwemproxyRingArgs.HashTag))] = "",
    };

    /// <summary>
    /// The arguments that have keys, in their order. The servers' settings have no group of their own.
    /// </summary>
    public static IEnumerable<PropertyInfo> ArgumentsOf(Type type) => type
        .GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(property => HasKey(type, property))
        .SelectMany(property =>
            property.PropertyType == typeof(RedisServerArgs) ? ArgumentsOf(property.PropertyType) : [property]);

    public static string NameOf(PropertyInfo argument) =>
        s_otherKeys.GetValueOrDefault(argument.Name) ?? InCamelCase(argument.Name);

    public static bool IsPassword(PropertyInfo argument) =>
        argument.Name.EndsWith(nameof(RedisClusterArgs.Password), StringComparison.Ordinal);

    public static string? NoneOf(PropertyInfo argument) =>
        s_nones.GetValueOrDefault((argument.DeclaringType!, argument.Name));

    /// <summary>
    /// Whether the key must exist when its group does. The size of PVCs has a default only in programs.
    /// </summary>
    public static bool IsNeeded(PropertyInfo argument) =>
        argument.IsDefined(typeof(RequiredMemberAttribute))
        || (argument.DeclaringType == typeof(RedisStorage.Claims) && argument.Name == nameof(RedisStorage.Claims.Size))
        || argument.Name == nameof(TwemproxyPoolArgs.Pools)
        || argument.DeclaringType!.GetConstructors()
            .Any(constructor => constructor.GetParameters()
                .Any(parameter => parameter.Name == argument.Name && !parameter.HasDefaultValue));

    /// <summary>The words for the values of a choice. Kubernetes' own values are written as in Kubernetes.</summary>
    public static IReadOnlyList<(string Word, object Value)> WordsOf(Type choice)
    {
        if (choice == typeof(TwemproxyHash))
            return [.. Enum.GetValues<TwemproxyHash>().Select(hash => (NutcrackerNames.NameOf(hash), (object)hash))];
        if (choice == typeof(RedisMaxMemoryPolicy))
            return [.. Enum.GetValues<RedisMaxMemoryPolicy>().Select(policy => (policy.Word(), (object)policy))];
        if (choice == typeof(RedisAofSync))
        {
            return
            [
                ("off", RedisAofSync.Off), ("everysec", RedisAofSync.EverySecond), ("always", RedisAofSync.Always),
                ("system", RedisAofSync.BySystem),
            ];
        }

        var words = new List<(string Word, object Value)>();
        foreach (var value in Enum.GetValues(choice))
        {
            var name = value.ToString()!;
            var isOfKubernetes =
                value is RedisServiceType or RedisIpFamilyPolicy or RedisImagePullPolicy or RedisRetentionPolicy;
            // Without an internal load balancer, the key is left out.
            if (value is not RedisInternalLoadBalancer.None)
                words.Add((isOfKubernetes ? name : InCamelCase(name), value));
        }

        return words;
    }

    /// <summary>Whether an argument has a key. The name of a pool doesn't, because it is the pool's key.</summary>
    private static bool HasKey(Type type, PropertyInfo property)
    {
        var isPoolName =
            type == typeof(TwemproxyServerPoolArgs) && property.Name == nameof(TwemproxyServerPoolArgs.Name);
        return property.SetMethod is { IsPublic: true } && !isPoolName;
    }

    public static string InCamelCase(string name) => JsonNamingPolicy.CamelCase.ConvertName(name);
}
