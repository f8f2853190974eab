using System.Reflection;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>A change of one argument of one topology.</summary>
/// <param name="Path">The argument: "Pod.Labels". "Pool" is the first pool.</param>
/// <param name="Create">Creates the topology's usual arguments.</param>
/// <param name="Apply">Changes the argument, and sets others that it needs.</param>
internal sealed record ArgumentChange(string Path, Func<RedisInfraArgs> Create, Action<RedisInfraArgs> Apply)
{
    /// <summary>Sets the value before the change; null for the usual one.</summary>
    public Action<RedisInfraArgs>? Other { get; init; }

    public PropertyInfo Argument => Find(Changed()).Argument;

    public override string ToString() => $"{Create().GetType().Name}.{Path}";

    /// <summary>What the change does, together with what taking it back does.</summary>
    public async Task<ChangeKind> PreviewAsync()
    {
        var (before, after) = (await RunAsync(Unchanged()), await RunAsync(Changed()));
        return await ChangePreview.OfAsync(before, after) | await ChangePreview.OfAsync(after, before);
    }

    private RedisInfraArgs Changed()
    {
        var args = Create();
        Apply(args);
        return args;
    }

    /// <summary>The same arguments, but this one has its usual value.</summary>
    private RedisInfraArgs Unchanged()
    {
        var args = Changed();
        var (owner, argument) = Find(args);
        if (Other is not null)
            Other(args);
        else
            argument.SetValue(owner, argument.GetValue(Usual(owner)));
        return args;
    }

    private object Usual(object owner) =>
        Find(Create()).Owner is { } usual && usual.GetType() == owner.GetType()
            ? usual : Activator.CreateInstance(owner.GetType())!;

    /// <summary>The owner is null if a group on the way isn't set.</summary>
    private (object Owner, PropertyInfo Argument) Find(RedisInfraArgs args)
    {
        var names = Path.Split('.');
        var owner = names[..^1].Aggregate<string, object?>(args, (group, name) => name == "Pool"
            ? ((TwemproxyPoolArgs)group!).Pools[0] : group?.GetType().GetProperty(name)!.GetValue(group));
        return (owner!, owner?.GetType().GetProperty(names[^1])!);
    }

    public static Task<ClusterRun> RunAsync(RedisInfraArgs args) => ClusterRun.OfAsync(() => _ = args switch
    {
        RedisClusterArgs cluster => new RedisCluster("cache", cluster),
        RedisSentinelArgs set => new RedisSentinel("cache", set),
        RedisStandaloneArgs server => new RedisStandalone("cache", server),
        TwemproxyPoolArgs pool => new TwemproxyPool("cache", pool),
        _ => (object)new ZookeeperEnsemble("cache", (ZookeeperEnsembleArgs)args),
    });
}
